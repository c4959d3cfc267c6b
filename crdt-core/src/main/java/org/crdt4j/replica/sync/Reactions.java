// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Refusal;

/** The reactions of the protocol to a message. Those without replies are shared. */
public final class Reactions {

    public static final Reaction NOTHING = new Reaction(false, Collections.emptyIterator());

    /** The reaction to a new pushed event. */
    static final Reaction APPLIED = new Reaction(true, Collections.emptyIterator());

    /** The same, if an earlier event of its origin is missing. */
    static final Reaction APPLIED_AFTER_GAP = new Reaction(true, Collections.emptyIterator(), true);

    /** The reaction to objects whose dependencies are missing. They are requested again after the next digest. */
    public static final Reaction WAITING = waiting(NOTHING, true);

    private Reactions() {}

    public static Reaction replying(List<byte[]> replies) {
        return new Reaction(false, replies.iterator());
    }

    /** Puts a message before the replies of a reaction. */
    public static Reaction replyingFirst(byte[] first, Reaction reaction) {
        Iterator<byte[]> replies = new Iterator<>() {
            private boolean isFirst = true;

            @Override
            public boolean hasNext() {
                return isFirst || reaction.replies().hasNext();
            }

            @Override
            public byte[] next() {
                byte[] next = isFirst ? first : reaction.replies().next();
                isFirst = false;
                return next;
            }
        };
        return new Reaction(
                reaction.grew(), replies, reaction.lacks(), waits(reaction), reaction.seen(), reaction.refusals());
    }

    /** Returns the reaction to a pushed event that arrives before a dependency. */
    static Reaction early(boolean isKept) {
        return new Reaction(isKept, Collections.emptyIterator(), true, true, Optional.empty(), List.of());
    }

    static boolean waits(Reaction reaction) {
        return reaction.outcome() == Reaction.Outcome.WAITING;
    }

    /** Adds whether a part of the message waits. */
    static Reaction waiting(Reaction reaction, boolean isWaiting) {
        return isWaiting ? with(reaction, true, reaction.seen(), reaction.refusals()) : reaction;
    }

    /** Adds the versions of both replicas. */
    static Reaction comparing(Reaction reaction, VersionVector here, VersionVector sender) {
        return with(reaction, waits(reaction), Optional.of(new Reaction.Seen(here, sender)), reaction.refusals());
    }

    /** Adds the refused parts of the message. */
    public static Reaction refusing(Reaction reaction, List<Refusal> refusals) {
        return refusals.isEmpty() ? reaction : with(reaction, waits(reaction), reaction.seen(), refusals);
    }

    private static Reaction with(
            Reaction reaction, boolean waits, Optional<Reaction.Seen> seen, List<Refusal> refusals) {
        return new Reaction(reaction.grew(), reaction.replies(), reaction.lacks(), waits, seen, refusals);
    }
}
