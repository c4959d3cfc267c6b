// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * Continues a catch-up whose answer has stayed incomplete. The version grows only with a whole answer, so the next pull lists the latest
 * events of the objects that have arrived, and the peer leaves these objects out. The list is read from the objects, so it also holds for
 * another peer and after a restart. Guarded by the replica's lock.
 */
final class Resumption {

    /* A longer list would take more than about 100 kB. A scan also skips what has arrived, but compares all objects. */
    private static final int MAX_RUNS = 1 << 15;

    private final ReplicaState state;

    /* what pulls have listed; an object may have a later event by the time that the answer ends */
    private CausalContext listed = CausalContext.empty();

    Resumption(ReplicaState state) {
        this.state = state;
    }

    /**
     * Returns the pull that continues an answer; null if there is none to continue.
     *
     * @param version the version to send
     */
    Message.@Nullable Pull pull(VersionVector version) {
        CausalContext arrived = state.beyond().latestInRows();
        if (arrived.isEmpty()) {
            return null;
        }
        CausalContext reached = CausalContext.of(state.version());
        CausalContext beyond = state.received().snapshot().join(arrived).minus(reached);
        if (runsOf(beyond) > Math.min(MAX_RUNS, state.codec().limits().maxItems() / 4)) {
            return new Message.Pull(version, true);
        }
        CausalContext all = listed.join(arrived).minus(reached);
        listed = runsOf(all) > 2 * MAX_RUNS ? arrived : all;
        return new Message.Pull(version, false, beyond, true);
    }

    /** Returns the number of intervals in a context. */
    static int runsOf(CausalContext events) {
        int[] runs = {0};
        events.forEachInterval((origin, first, last) -> runs[0]++);
        return runs[0];
    }

    /** Whether this replica has the events for which an answer has left out objects. */
    boolean has(CausalContext events) {
        return state.received().covers(events.minus(listed));
    }

    /** Forgets the listed events that the version covers. */
    void trim() {
        if (!listed.isEmpty()) {
            listed = listed.minus(CausalContext.of(state.version()));
        }
    }
}
