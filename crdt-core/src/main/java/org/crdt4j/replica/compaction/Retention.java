// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.time.Clock;
import java.time.Duration;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;

/** Drops the objects that have been empty for longer than the retention, and packs deleted operation-based ones. Guarded by the replica's lock. */
public final class Retention implements Upkeep {

    private static final long MILLIS_BETWEEN_TICKS = 60_000;

    private final ReplicaState state;
    private final Clock time;
    private final long millis;
    private long collectedAt;

    public Retention(ReplicaState state, Clock time, Duration retention) {
        this.state = state;
        this.time = time;
        this.millis = retention.toMillis();
    }

    /* a node without peers creates no digests */
    @Override
    public void onTick() {
        if (Math.abs(time.millis() - collectedAt) >= MILLIS_BETWEEN_TICKS) {
            beforeDigest();
        }
    }

    @Override
    public void beforeDigest() {
        collectedAt = time.millis();
        state.counters()
                .add(Metric.COLLECTED, state.collect(time.millis(), millis).size());
    }
}
