// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import static org.crdt4j.net.metrics.Meter.Kind.GAUGE;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;

/** The meters of the replicas that hold up compaction. Each gets its own when their number is read. Thread-safe. */
final class AwaitedMeters {

    /* a meter cannot be removed */
    private static final int MAX_NAMED = 256;

    private final Replica replica;
    private final CrdtMetrics metrics;
    private final Set<ReplicaId> named = ConcurrentHashMap.newKeySet();

    private AwaitedMeters(Replica replica, CrdtMetrics metrics) {
        this.replica = replica;
        this.metrics = metrics;
    }

    static void bind(Replica replica, CrdtMetrics metrics) {
        metrics.add(
                new Meter(
                        "crdt4j.replica.compaction.awaited",
                        GAUGE,
                        "replicas",
                        "replicas that hold up compaction",
                        Map.of()),
                new AwaitedMeters(replica, metrics)::count);
    }

    private long count() {
        Set<ReplicaId> awaited = replica.compaction().waitsFor().keySet();
        for (ReplicaId id : awaited) {
            if (named.size() < MAX_NAMED && named.add(id)) {
                metrics.add(
                        new Meter(
                                "crdt4j.replica.compaction.silence",
                                GAUGE,
                                "seconds",
                                "how long a replica that holds up compaction has been silent; 0 once it does not",
                                Map.of("awaited", id.toString())),
                        () -> silence(id));
            }
        }
        return awaited.size();
    }

    private long silence(ReplicaId id) {
        Duration silence = replica.compaction().waitsFor().get(id);
        return silence == null ? 0 : Math.max(1, silence.toSeconds());
    }
}
