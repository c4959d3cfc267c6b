// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;

/** Counts the replicas that have some trouble. Each gets a meter of its own, in seconds, when their number is read. Thread-safe. */
final class PeerMeters {

    /* a meter cannot be removed */
    private static final int MAX_NAMED = 256;

    private final CrdtMetrics metrics;
    private final Supplier<Map<ReplicaId, Duration>> peers;
    private final Function<ReplicaId, Meter> meterOf;
    private final Set<ReplicaId> named = ConcurrentHashMap.newKeySet();

    PeerMeters(CrdtMetrics metrics, Supplier<Map<ReplicaId, Duration>> peers, Function<ReplicaId, Meter> meterOf) {
        this.metrics = metrics;
        this.peers = peers;
        this.meterOf = meterOf;
    }

    long count() {
        Set<ReplicaId> present = peers.get().keySet();
        for (ReplicaId id : present) {
            if (named.size() < MAX_NAMED && named.add(id)) {
                metrics.add(meterOf.apply(id), () -> seconds(id));
            }
        }
        return present.size();
    }

    private long seconds(ReplicaId id) {
        Duration time = peers.get().get(id);
        return time == null ? 0 : Math.max(1, time.toSeconds());
    }
}
