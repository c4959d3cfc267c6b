// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.repair;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.platform.Logger;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;

/** Logs once for each hole in a log that events have waited behind it for a minute. Guarded by the replica's lock. */
public final class HoleWarning implements Upkeep {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");
    private static final long INTERVAL_NANOS = 1_000_000_000L;
    private static final long PATIENCE_NANOS = 60 * INTERVAL_NANOS;
    private static final String WARNING = "{0}: ''{1}'' has stopped counting {2}: events have waited for offset {3}"
            + " for a minute. Usually that offset has no record, because the producer uses transactions, or because"
            + " retention or compaction has deleted it. Count a Kafka topic with a TopicReader, or see skip."
            + " If the offset has a record, read the log again from there";

    private record Hole(String object, SourcePartition source, long offset) {}

    private final String replica;
    private final ReplicaState state;
    private Map<Hole, Long> seenAt = Map.of();
    private long checkedAt;

    public HoleWarning(String replica, ReplicaState state) {
        this.replica = replica;
        this.state = state;
        checkedAt = state.settings().monotonicNanos() - INTERVAL_NANOS;
    }

    /* This also runs at each tick of a node and each call of expire, so the warning needs no further event. */
    @Override
    public void afterWrite() {
        long now = state.settings().monotonicNanos();
        if (now - checkedAt < INTERVAL_NANOS) {
            return;
        }
        Map<Hole, Long> left = new HashMap<>();
        for (ObjectEntry<?, ?, ?> entry : state.objects().pendingEntries().toList()) {
            entry.operations().orElseThrow().holes().forEach((source, offset) -> {
                Hole hole = new Hole(entry.name(), source, offset);
                long since = seenAt.getOrDefault(hole, now);
                left.put(hole, since);
                if (now - since >= PATIENCE_NANOS && checkedAt - since < PATIENCE_NANOS) {
                    LOGGER.log(Logger.Level.WARNING, WARNING, replica, hole.object, hole.source, "" + hole.offset);
                }
            });
        }
        seenAt = left;
        checkedAt = now;
    }
}
