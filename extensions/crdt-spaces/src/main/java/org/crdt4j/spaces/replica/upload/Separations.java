// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.replica.message.Message;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link Review.Separation} in line with a review. A correction accepts pushes that the separation has left out already, so that it
 * would give later counts wrong totals. It then starts again with the present verdicts. Not thread-safe.
 */
final class Separations {

    /* Each new start costs as much as all pushes so far. */
    private static final int MAX_RESTARTS = 32;

    private final Supplier<Review.Separation> source;
    private final List<Message.AnyPush> taken = new ArrayList<>();
    private final Set<Message.AnyPush> refused = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Effect.Key> outdated = new HashSet<>();
    private Review.Separation separation;
    private Review.@Nullable Separated next;
    private int restarts;

    Separations(Supplier<Review.Separation> source) {
        this.source = source;
        separation = source.get();
    }

    /** Returns the next push without the refused ones; empty if it has no meaning without them. Its verdict has to follow. */
    Optional<Message.AnyPush> alone(Effect push) {
        if (!Collections.disjoint(outdated, push.deltas.keySet()) && restarts++ < MAX_RESTARTS) {
            outdated.clear();
            separation = source.get();
            taken.forEach(this::pass);
        }
        next = separation.next(push.pushes.get(0));
        return next.push();
    }

    /** Takes the verdict on the next push. */
    void take(Message.AnyPush push, boolean isAccepted) {
        taken.add(push);
        if (!isAccepted) {
            refused.add(push);
        }
        pass(push);
    }

    private void pass(Message.AnyPush push) {
        Review.Separated separated = next == null ? separation.next(push) : next;
        next = null;
        (refused.contains(push) ? separated.refuse() : separated.accept()).run();
    }

    /** Records that the refused pushes in an effect are accepted after all. */
    void corrected(Effect accepted) {
        if (accepted.pushes.size() > 1) {
            accepted.pushes.forEach(refused::remove);
            outdated.addAll(accepted.deltas.keySet());
        }
    }
}
