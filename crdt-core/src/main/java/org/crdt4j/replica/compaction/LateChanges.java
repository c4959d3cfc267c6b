// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.LateChange;
import org.crdt4j.replica.listen.Callbacks;
import org.crdt4j.replica.listen.Sinks;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;
import org.jspecify.annotations.Nullable;

/** Tells the application of changes that came after the traces which they needed were forgotten. Guarded by the replica's lock. */
public final class LateChanges implements Upkeep {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    private final String replica;
    private final ReplicaState state;
    private final @Nullable Sinks<LateChange> sinks;

    public LateChanges(
            String replica, ReplicaState state, Callbacks calls, List<Consumer<? super LateChange>> listeners) {
        this.replica = replica;
        this.state = state;
        Sinks<LateChange> all = listeners.isEmpty() ? null : new Sinks<>(calls);
        if (all != null) {
            listeners.forEach(all::add);
        }
        sinks = all;
    }

    @Override
    public void afterWrite() {
        afterMessage();
    }

    @Override
    public void afterMessage() {
        for (String object : state.takeLateChanges()) {
            report(object);
        }
    }

    private void report(String object) {
        state.counters().add(Metric.LATE_CHANGES);
        long count = state.counters().get(Metric.LATE_CHANGES);
        if (Long.bitCount(count) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "{0}: ''{1}'' has received a change from a replica or file that may be older than forgetAfter allows. The change is"
                            + " kept, but removed data may have returned with it, or text may be misplaced. Check the object, and"
                            + " consider a longer time (late changes so far: {2})",
                    replica,
                    PrintableText.escape(object),
                    count);
        }
        if (sinks != null) {
            sinks.tell(new LateChange(replica, object));
        }
    }
}
