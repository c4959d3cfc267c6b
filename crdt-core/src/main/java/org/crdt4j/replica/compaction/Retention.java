// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.time.Duration;
import java.time.InstantSource;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;

/** Drops the objects that have been empty for longer than the retention. Guarded by the replica's lock. */
public final class Retention implements Upkeep {

    private final ReplicaState state;
    private final InstantSource time;
    private final long millis;

    public Retention(ReplicaState state, InstantSource time, Duration retention) {
        this.state = state;
        this.time = time;
        this.millis = retention.toMillis();
    }

    @Override
    public void beforeDigest() {
        state.counters()
                .add(Metric.COLLECTED, state.collect(time.millis(), millis).size());
    }
}
