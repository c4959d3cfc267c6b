// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** An open shard: a replica that reads and writes one partition of the topic of changes. */
final class Shard implements Inbox.Own {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    final int partition;
    final Replica replica;
    final Inbox inbox;
    final Footprint footprint = new Footprint();

    private final Runnable wakeWriter;
    private volatile @Nullable Outbox outbox;
    private volatile boolean displaced;

    /* Written under the shard's lock in Shards: the reference count, and the time of the application's last use. */
    int users;
    volatile long usedAt = System.nanoTime();

    Shard(int partition, Replica replica, Runnable wakeWriter) {
        this.partition = partition;
        this.replica = replica;
        this.wakeWriter = wakeWriter;
        this.inbox = new Inbox(partition, replica, footprint, this);
    }

    /** Starts writing local changes to the log. */
    void begin(Outbox opened) {
        outbox = opened;
        replica.onLocalEvent(event -> {
            footprint.add(event.message().length);
            opened.take(event);
        });
    }

    Outbox outbox() {
        Outbox present = outbox;
        if (present == null) {
            throw new IllegalStateException("partition " + partition + " is still being opened");
        }
        return present;
    }

    @Override
    public void readBack(long event, boolean isBundle) {
        Outbox present = outbox;
        if (present != null) {
            present.readBack(event, isBundle);
        }
    }

    @Override
    public void skipped() {
        Outbox present = outbox;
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

    /** Returns whether another process has taken over the identity, so that all further local changes are fenced. */
    boolean isDisplaced() {
        return displaced;
    }

    /** Stops reading and writing, and fails all pending confirmations. */
    void end(RuntimeException reason) {
        inbox.stop();
        Outbox present = outbox;
        if (present != null) {
            present.end(reason);
        }
    }
}
