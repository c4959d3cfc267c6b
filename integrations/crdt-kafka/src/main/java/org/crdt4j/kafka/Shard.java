// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.host.ReplicaHost;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.cache.Cached;
import org.jspecify.annotations.Nullable;

/** An open shard: a replica that reads and writes one partition of the topic of changes. */
final class Shard extends Cached implements Inbox.Own {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    final int partition;
    final Replica replica;
    final Inbox inbox;
    final Footprint footprint = new Footprint();

    private final Consumer<Shard> onDisplaced;
    private final Runnable onClosed;
    private volatile @Nullable Outbox outbox;
    private volatile boolean displaced;
    private volatile boolean abandoned;

    /* whether the follower was told of it */
    volatile boolean isAnnounced;

    Shard(Cache<?, ?> cache, int partition, Replica replica, Consumer<Shard> onDisplaced, Runnable onClosed) {
        super(cache);
        this.partition = partition;
        this.replica = replica;
        this.onDisplaced = onDisplaced;
        this.onClosed = onClosed;
        this.inbox = new Inbox(partition, replica, footprint, this);
    }

    /** Tells the cache the bound of the size. Not done for each change, since the bound overstates what replaces each other. */
    void count() {
        resize(footprint.bytes());
    }

    /** Like {@link #count}, after the bound was corrected. Takes the lock of the replica. */
    void measure() {
        resize(footprint.measure(replica));
    }

    /**
     * Drops the traces of data that was removed long ago, if the application has chosen to forget.
     *
     * @param mayWrite whether this instance records the age of traces, which is a change of the shard
     */
    void forget(boolean mayWrite) {
        if (inbox.isComplete()) {
            ReplicaHost.of(replica).housekeeping().forget(mayWrite);
        }
    }

    @Override
    protected boolean isStale() {
        return isDisplaced() || isAbandoned();
    }

    /* After an update that could not be completed, the shard stays until the changes that it has sent are confirmed. It cannot write a
     * bundle, since its objects may be changed halfway. */
    private boolean isAbandoned() {
        Outbox present = outbox;
        if (!abandoned && hasStopped() && present != null && (present.unconfirmed() == 0 || present.isBehind())) {
            abandoned = true;
        }
        return abandoned;
    }

    boolean hasStopped() {
        return replica.storageFailure().isPresent();
    }

    @Override
    protected boolean isConfirmed() {
        return !outbox().isBehind() && outbox().isConfirmed();
    }

    @Override
    protected Future<?> confirmation() {
        return outbox().confirmation();
    }

    @Override
    protected void close() {
        end(replica.storageFailure()
                .map(failure -> new KafkaObjectsException(
                        Reason.CLOSED,
                        "partition " + partition + " was closed before its last changes were confirmed, since "
                                + failure))
                .orElseGet(Shards::closed));
        replica.close();
        onClosed.run();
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
        onDisplaced.accept(this); // first, so that its successor gets another identity
        displaced = true;
        KafkaObjectsException reason = new KafkaObjectsException(
                Reason.DISPLACED,
                "another process has opened partition " + partition
                        + " under the name of this instance, and what was changed"
                        + " here and not confirmed by then is lost: give each process a name of its own");
        LOGGER.log(Level.WARNING, reason.getMessage());
        end(reason);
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
