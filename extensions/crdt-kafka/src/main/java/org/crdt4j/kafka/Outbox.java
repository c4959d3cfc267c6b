// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.LocalEvent;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Confirmations;
import org.crdt4j.spaces.replica.host.ReplicaClasses;
import org.jspecify.annotations.Nullable;

/** Writes the local changes of an open shard to its partition, and tracks which are confirmed. Thread-safe. */
final class Outbox {

    /* Each change is a record. It is confirmed when the instance reads it back, since only then is it certain that its epoch was
     * not fenced. While many records are unacknowledged, further changes are collected in a pack, which is sent when it is full
     * or the backlog shrinks.
     *
     * If the producer's buffer is full, a change is too large or a send fails, the outbox is behind: everything since the last
     * confirmed change is written as one bundle, and then single records resume. No application thread waits for that. The same
     * happens if an error has made a change miss the producer, or if the producer was replaced while it had records. */

    private static final int MAX_UNACKNOWLEDGED = 8;
    private static final int MAX_HELD_BYTES = 8 << 20;

    private final int partition;
    private final String topic;
    private final RenewedClient<Producer<byte[], byte[]>> producers;
    private final Replica replica;
    private final ReplicaId replicaId;
    private final int epochId;

    /* null unless objects have a time to live */
    private final @Nullable Clock clock;

    private final Runnable wakeWriter;
    private final Confirmations confirmations;

    /* Held during a send, so that changes reach the producer in order. Taken before this object's lock. */
    private final Object sendLock = new Object();

    /* guarded by sendLock */
    private final Pack pack = new Pack();
    private Producer<byte[], byte[]> producer;
    private int unacknowledged;

    /* the last event number of each record in flight, in order */
    private final Deque<Long> sent = new ArrayDeque<>();
    private final KeptChanges kept;
    private long keptUpTo;
    private long rescuedUpTo;
    private long taken;
    private long madeAtLastCheck;
    private long dropped;
    private boolean behind;

    /* Changes made while a bundle is written, to be sent after it. Null if there are too many, or no bundle is being written. */
    private @Nullable List<LocalEvent> held;
    private long heldBytes;
    private @Nullable VersionVector truncatedSince;
    private boolean stopped;

    Outbox(
            int partition,
            String topic,
            RenewedClient<Producer<byte[], byte[]>> producers,
            Replica replica,
            int epochId,
            @Nullable Clock clock,
            Runnable wakeWriter,
            Executor receipts,
            KeptChanges kept) {
        this.kept = kept;
        this.partition = partition;
        this.topic = topic;
        this.producers = producers;
        this.producer = producers.get();
        this.replica = replica;
        this.replicaId = replica.id();
        this.epochId = epochId;
        this.clock = clock;
        this.wakeWriter = wakeWriter;
        taken = replica.version().get(replicaId);
        confirmations = new Confirmations(taken, receipts);
    }

    /** Sends a local change. Changes arrive in order. */
    void take(LocalEvent event) {
        synchronized (sendLock) {
            useNewestProducer();
            if (!accept(event)) {
                return;
            }
            byte[] message = event.message();
            if (!pack.hasRoomFor(message)) {
                sendPack();
            }
            if (pack.hasRoomFor(message) && (unacknowledged >= MAX_UNACKNOWLEDGED || !pack.isEmpty())) {
                pack.add(message, event.last());
            } else {
                send(ChangeKey.ofChange(epochId, event.last()), event.last(), message);
            }
        }
    }

    /* A producer whose thread has ended acknowledges nothing, so it is unknown what became of its records. */
    private void useNewestProducer() {
        Producer<byte[], byte[]> newest = producers.get();
        if (!newest.equals(producer)) {
            if (unacknowledged > 0) {
                fallBehind();
            }
            unacknowledged = 0;
            producer = newest;
        }
    }

    /** Finds the changes that an error has kept from the log, although no later change shows it. To be called about once a second. */
    void checkForLostChanges() {
        long made = replica.version().get(replicaId);
        synchronized (sendLock) {
            useNewestProducer();
        }
        synchronized (this) {
            if (!behind && taken < madeAtLastCheck) {
                fallBehind();
            }
            madeAtLastCheck = made;
        }
    }

    /* Returns whether to send the change; otherwise a bundle covers it. */
    private synchronized boolean accept(LocalEvent event) {
        if (stopped || event.last() <= taken) {
            return false;
        }
        boolean follows = event.first() <= taken + 1 && event.origin().equals(replicaId);
        if (event.last() > keptUpTo && event.isWhole() && event.origin().equals(replicaId)) {
            kept.add(event);
            keptUpTo = event.last();
        }
        taken = event.last();
        if (behind) {
            hold(event);
        } else if (!follows || !event.isWhole() || event.message().length > Bundle.MAX_BYTES) {
            fallBehind();
        }
        return !behind;
    }

    private void hold(LocalEvent event) {
        heldBytes += event.message().length;
        if (heldBytes > MAX_HELD_BYTES) {
            held = null;
        } else if (held != null) {
            held.add(event);
        }
    }

    private void sendPack() {
        if (!pack.isEmpty()) {
            send(ChangeKey.ofPack(epochId, pack.last()), pack.last(), pack.take());
        }
    }

    private void send(byte[] key, long last, byte[] value) {
        synchronized (this) {
            if (behind || stopped) {
                return; // it would follow a gap
            }
            sent.add(last);
        }
        unacknowledged++;
        Producer<byte[], byte[]> sender = producer;
        try {
            var record = new ProducerRecord<>(topic, partition, key, value);
            if (clock != null) {
                ChangeTimes.addTo(record.headers(), clock);
            }
            var _ = sender.send(record, (metadata, failure) -> acknowledged(sender, failure));
        } catch (RuntimeException refusal) { // as when this thread is interrupted
            acknowledged(sender, refusal);
        } catch (Error failure) { // the buffer of the producer may have half of the record
            producers.interrupted(sender);
            throw failure;
        }
    }

    private void acknowledged(Producer<byte[], byte[]> sender, @Nullable Exception failure) {
        synchronized (sendLock) {
            if (!sender.equals(producer)) {
                return;
            }
            unacknowledged--;
            if (failure != null) {
                fallBehind();
            }
            try {
                if (unacknowledged < MAX_UNACKNOWLEDGED) {
                    sendPack();
                }
            } catch (Error interruption) { // it ends the thread of the producer, which is then replaced
                fallBehind();
                throw interruption;
            }
        }
    }

    /** Requests a bundle of all unconfirmed changes. It allocates nothing. */
    void fallBehind() {
        synchronized (this) {
            behind = true;
            rescuedUpTo = 0;
            held = null; // a bundle that is being written may not be enough
        }
        wakeWriter.run();
    }

    /** Requests a bundle of everything newer than a version, because the log was truncated. */
    void repair(VersionVector since) {
        synchronized (this) {
            truncatedSince = truncatedSince == null ? since : truncatedSince.meet(since);
        }
        fallBehind();
    }

    /** Whether a bundle has to be written. */
    synchronized boolean isBehind() {
        long droppedNow = replica.listenerCalls().dropped(); // if the last change was dropped, no gap shows it
        if (droppedNow > dropped) {
            dropped = droppedNow;
            fallBehind();
        }
        return behind && !stopped;
    }

    /** Writes what has changed since the last confirmed change as one bundle. */
    void catchUp(BundleWriter writer, Inbox inbox) {
        VersionVector lost;
        long from;
        synchronized (this) {
            held = new ArrayList<>();
            heldBytes = 0;
            lost = truncatedSince;
            from = confirmations.confirmed();
        }
        VersionVector version = replica.version();
        long last = version.get(replicaId);
        VersionVector since = lost == null ? lowered(version, from) : lost;
        Iterator<byte[]> messages =
                inbox.betweenRecords(inbox.paused(() -> ReplicaClasses.uncheckedMessagesSince(replica, since)));
        byte[] epochKey = lost == null ? null : ChangeKey.ofEpoch(replicaId, epochId); // it may have been truncated too
        writer.write(partition, epochKey, ChangeKey.ofChange(epochId, last), messages);
        synchronized (sendLock) {
            byte[] _ = pack.take(); // the bundle has these changes
            try {
                release(last, lost).forEach(this::take);
            } catch (Error interruption) {
                fallBehind();
                throw interruption;
            }
        }
    }

    /** Returns whether a replica that has stopped has no unconfirmed change that can still reach the log. */
    synchronized boolean hasNothingToRescue() {
        return unconfirmed() == 0
                || (isBehind() && (truncatedSince != null || !kept.hasAnyAfter(confirmations.confirmed())));
    }

    /** Writes the kept changes of a replica that has stopped as one bundle, and returns whether there were any that it had not written yet. */
    boolean rescue(BundleWriter writer) {
        List<KeptChanges.Change> changes;
        long last;
        synchronized (this) {
            changes = kept.after(confirmations.confirmed());
            last = changes.isEmpty() ? 0 : changes.get(changes.size() - 1).last();
            if (last <= rescuedUpTo) {
                return false;
            }
            rescuedUpTo = last;
        }
        try {
            Iterator<byte[]> messages =
                    changes.stream().map(KeptChanges.Change::message).iterator();
            writer.write(partition, null, ChangeKey.ofChange(epochId, last), messages);
        } catch (RuntimeException | Error failure) {
            fallBehind();
            throw failure;
        }
        return true;
    }

    /* Resumes single records after a bundle if possible, and returns the held changes. */
    private synchronized List<LocalEvent> release(long last, @Nullable VersionVector repaired) {
        List<LocalEvent> rest = held;
        held = null;
        truncatedSince = Objects.equals(truncatedSince, repaired) ? null : truncatedSince;
        if (rest == null || truncatedSince != null) {
            return List.of();
        }
        behind = false;
        taken = last;
        return rest;
    }

    /* Returns the version that all readers have at this offset. */
    private VersionVector lowered(VersionVector version, long event) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        version.forEach((origin, number) -> {
            long known = origin.equals(replicaId) ? event : number;
            if (known > 0) {
                entries.put(origin, known);
            }
        });
        return VersionVector.copyOf(entries);
    }

    /** Confirms a change that was read back and is not fenced. */
    void readBack(long event, boolean isBundle) {
        synchronized (this) {
            if (!isBundle && (sent.isEmpty() || sent.peek() != event)) {
                return; // an earlier send failed, and a bundle will cover both
            }
        }
        confirmations.confirm(event); // first, so that it is repeated if an error interrupts it
        synchronized (this) {
            while (!sent.isEmpty() && sent.peek() <= event) {
                sent.remove();
            }
            kept.dropUpTo(event);
        }
    }

    /** Returns a future that completes when all local changes so far are confirmed. */
    CompletableFuture<Void> confirmation() {
        return confirmations.of(replica.version().get(replicaId));
    }

    /** Returns whether all local changes are confirmed. */
    boolean isConfirmed() {
        return replica.version().get(replicaId) <= confirmations.confirmed();
    }

    /** Returns the number of unconfirmed local events. */
    synchronized long unconfirmed() {
        return Math.max(0, taken - confirmations.confirmed());
    }

    /** Stops sending and fails all pending confirmations. */
    void end(RuntimeException reason) {
        synchronized (this) {
            stopped = true;
            kept.dropUpTo(Long.MAX_VALUE);
        }
        confirmations.fail(reason);
    }
}
