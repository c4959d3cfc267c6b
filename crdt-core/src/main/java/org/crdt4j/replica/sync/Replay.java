// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.List;
import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;

/** Decides whether a peer that cannot ask again gets the kept pushes or rows. Guarded by the replica's lock. */
final class Replay {

    /* A row costs what is in its object, and a push what has changed. But a row combines many changes, so it is better for small objects. */

    private static final int DOTS_PER_EVENT = 32;
    private static final int FEW_ORIGINS = 32;
    private static final int ATTEMPTS = 16;

    private final ReplicaState state;

    /* how often a replay began with an event */
    private final Map<Dot, Long> attempts = new BoundedMap<>(Synchronizer.MAX_IN_PROGRESS);

    Replay(ReplicaState state) {
        this.state = state;
    }

    /** Returns all pushes that a peer above the floor lacks; none if it should get rows. */
    List<Message.AnyPush> since(VersionVector seen) {
        if (seen.isEmpty() || !state.beyond().isEmpty()) {
            return List.of();
        }
        CausalContext missing = state.received().snapshot().minus(CausalContext.of(seen));
        List<Message.AnyPush> events = state.history().recent().find(missing);
        for (Message.AnyPush event : events) {
            if (event.length() > RowJoin.LARGE) {
                return List.of(); // readers wait while a push is joined, but not while a large row is
            }
        }
        boolean isCheaper = events.size() == 1 || (!events.isEmpty() && areRowsCostly(seen, events.size()));
        return isCheaper && !mayBeStuck(events.get(0)) ? events : List.of();
    }

    private boolean areRowsCostly(VersionVector seen, int events) {
        return state.version().size() > FEW_ORIGINS + events
                || state.history().index().since(seen).stream()
                        .anyMatch(entry -> entry.isRowCostly(DOTS_PER_EVENT * events));
    }

    /* A peer may refuse a push for a value that a later one removes, and a restored peer waits for a stamp; only rows get past that. It looks
     * like many peers at the same version, so the distance between two answers with rows doubles. */
    private boolean mayBeStuck(Message.AnyPush first) {
        long attempt = attempts.merge(new Dot(first.origin(), first.first()), 1L, Long::sum);
        return attempt >= ATTEMPTS && Long.bitCount(attempt) == 1;
    }
}
