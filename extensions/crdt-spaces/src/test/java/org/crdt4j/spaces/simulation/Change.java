// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One call or transaction of a user, with what the user was told about it. */
final class Change {

    final String author;
    /** The process that has made it. */
    final Run run;

    final List<Edit> edits = new ArrayList<>();
    final List<String> description = new ArrayList<>();
    final Set<String> objects = new HashSet<>();

    /** The earlier changes that it cannot go ahead of. It waits with them, but it is not refused with them. */
    final List<Change> follows = new ArrayList<>();

    /** The changes without which it has no meaning. It may share their outcome. */
    final List<Change> needs = new ArrayList<>();

    /** The changes whose values it has removed or overwritten. It may wait with them, but it is not refused with them. */
    final List<Change> replaces = new ArrayList<>();

    /** The earlier removals from a place that it clears. It is refused with them, since its user has not seen what comes back. */
    final List<Change> clearsAfter = new ArrayList<>();

    /** Whether the store of its author has confirmed it. Until then it may be lost as a whole. */
    boolean isSaved;

    /** Whether it changes an object whose initial content the server refuses. */
    boolean buildsOnRefusedDefaults;

    /** Whether it may go up in one state with such content, so that it is refused with that content and not held back. */
    boolean isInStateWithRefusedDefaults;

    /** Whether it may have been part of work that the user has discarded. */
    boolean mayBeDiscarded;

    /** Whether it has a value that the server cannot take, or depends on a change that may be held back. */
    boolean mayBeHeld;

    /** Whether the rule has refused its values for a time, so that it may be stored or set aside. */
    boolean isDisputed;

    /** The future of {@code sync().confirm}, or null if it was not called. */
    CompletableFuture<Void> answer;

    Change(String author, Run run) {
        this.author = author;
        this.run = run;
    }

    boolean isConfirmed() {
        return answer != null && answer.isDone() && !answer.isCompletedExceptionally();
    }

    /** Returns why its confirmation has failed, or null. */
    Throwable failure() {
        return answer == null
                ? null
                : answer.handle((done, failure) ->
                                failure instanceof CompletionException ? failure.getCause() : failure)
                        .getNow(null);
    }

    @Override
    public String toString() {
        return author + " " + description;
    }
}
