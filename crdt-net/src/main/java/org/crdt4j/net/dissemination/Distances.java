// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.Collection;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.ReplicaId;

/** The round-trip times to peers, with an upper limit. */
final class Distances {

    /*
     * The round-trip time of a throttled link, or of one that drops messages, may be measured as minutes. A delta that is missing for
     * longer than this counts as lost all the same.
     */
    private static final long MAX_NANOS = 500_000_000;

    private final ToLongFunction<ReplicaId> measured;

    Distances(ToLongFunction<ReplicaId> measured) {
        this.measured = measured;
    }

    /** Returns the round-trip time to one peer, 0 if unknown. */
    long to(ReplicaId peer) {
        return Math.min(measured.applyAsLong(peer), MAX_NANOS);
    }

    /** Returns the median, because a link that loses packets seems much slower than it is. */
    long usual(Collection<ReplicaId> peers) {
        long[] all = peers.stream().mapToLong(this::to).sorted().toArray();
        return all.length == 0 ? 0 : all[all.length / 2];
    }
}
