// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** An open shard: a replica that follows a partition of the topic of changes, and whose changes go there. */
final class Shard implements Intake.Own {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    final int partition;
    final Replica replica;
    final Intake intake;
    final Footprint footprint = new Footprint();

    private final Runnable wakeWriter;
    private volatile @Nullable Outlet outlet;
    private volatile boolean displaced;

    /* Written under the shard's lock in Shards: how many threads use it now, and when the application last did. */
    int users;
    volatile long usedAt = System.nanoTime();

    Shard(int partition, Replica replica, Runnable wakeWriter) {
        this.partition = partition;
        this.replica = replica;
        this.wakeWriter = wakeWriter;
        this.intake = new Intake(partition, replica, footprint, this);
    }

    /** Has changes written to the log from now on. */
    void begin(Outlet opened) {
        outlet = opened;
        replica.onLocalEvent(event -> {
            footprint.add(event.message().length);
            opened.take(event);
        });
    }

    Outlet outlet() {
        Outlet present = outlet;
        if (present == null) {
            throw new IllegalStateException("partition " + partition + " is still being opened");
        }
        return present;
    }

    @Override
    public void readBack(long event, boolean isBundle) {
        Outlet present = outlet;
        if (present != null) {
            present.readBack(event, isBundle);
        }
    }

    @Override
    public void skipped() {
        Outlet present = outlet;
        if (present != null && present.unconfirmed() > 0) {
            present.fallBehind();
        }
    }

    @Override
    public void displaced() {
        displaced = true;
        KafkaObjectsException reason = new KafkaObjectsException(
                Reason.DISPLACED,
                "another process has opened partition " + partition
                        + " under the name of this instance, and what was changed"
                        + " here and not confirmed by then is lost: give each process a name of its own");
        LOGGER.log(Level.WARNING, reason.getMessage());
        end(reason);
        wakeWriter.run();
    }

    /** Whether another process has taken over the identity, so that nothing counts any more that is changed here. */
    boolean isDisplaced() {
        return displaced;
    }

    /** Ends it: nothing more is taken, and what is not confirmed by now never will be. */
    void end(RuntimeException reason) {
        intake.stop();
        Outlet present = outlet;
        if (present != null) {
            present.end(reason);
        }
    }
}
