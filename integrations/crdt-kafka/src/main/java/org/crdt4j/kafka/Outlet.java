// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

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
import org.jspecify.annotations.Nullable;

/** Writes the changes that are made in an open shard to its log, and knows which of them are there for certain. Thread-safe. */
final class Outlet {

    /* A change is a record, and is confirmed when the instance has read it back: only then is it certain that its life counted. While many records
     * wait for the broker's acknowledgement, further changes are collected in a pack, which goes when it is full or they have become fewer.
     * If the producer's buffer is full, a change is too large, or a record was given up, the outlet is behind: all that has changed since the last
     * confirmed change is written as a bundle, and then it goes on as before. No thread of the application waits for that. */

    private static final int PACK_FROM = 8;
    private static final int MOST_HELD_BYTES = 8 << 20;

    private record Waiting(long event, CompletableFuture<Void> future) {}

    private final int partition;
    private final String topic;
    private final Producer<byte[], byte[]> producer;
    private final Replica replica;
    private final ReplicaId identity;
    private final int life;
    private final Runnable wakeWriter;
    private final Executor receipts;

    /* held while a change is sent, so that changes reach the producer in their order; taken before this object's lock */
    private final Object order = new Object();

    /* guarded by order */
    private final Pack pack = new Pack();
    private int unacknowledged;

    /* the last numbers of the records that are on their way, in their order */
    private final Deque<Long> sent = new ArrayDeque<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long taken;
    private long confirmed;
    private long dropped;
    private boolean behind;

    /* changes made while a bundle is written, which follow it one by one; null if they are too many, or no bundle is written */
    private @Nullable List<LocalEvent> held;
    private long heldBytes;
    private @Nullable VersionVector lostSince;
    private @Nullable RuntimeException over;

    Outlet(
            int partition,
            String topic,
            Producer<byte[], byte[]> producer,
            Replica replica,
            int life,
            Runnable wakeWriter,
            Executor receipts) {
        this.receipts = receipts;
        this.partition = partition;
        this.topic = topic;
        this.producer = producer;
        this.replica = replica;
        this.identity = replica.id();
        this.life = life;
        this.wakeWriter = wakeWriter;
        taken = replica.version().get(identity);
        confirmed = taken;
    }

    /** Takes a change that was made here; they come in their order. */
    void take(LocalEvent event) {
        synchronized (order) {
            if (!accept(event)) {
                return;
            }
            byte[] message = event.message();
            if (!pack.hasRoomFor(message)) {
                sendPack();
            }
            if (pack.hasRoomFor(message) && (unacknowledged >= PACK_FROM || !pack.isEmpty())) {
                pack.add(message, event.last());
            } else {
                send(ChangeKey.ofChange(life, event.last()), event.last(), message);
            }
        }
    }

    /* whether it is to be sent; otherwise a bundle has it */
    private synchronized boolean accept(LocalEvent event) {
        if (over != null || event.last() <= taken) {
            return false;
        }
        boolean follows = event.first() <= taken + 1 && event.origin().equals(identity);
        taken = event.last();
        if (behind) {
            hold(event);
        } else if (!follows || !event.isWhole() || event.message().length > Bundle.MOST_BYTES) {
            fallBehind();
        }
        return !behind;
    }

    private void hold(LocalEvent event) {
        heldBytes += event.message().length;
        if (heldBytes > MOST_HELD_BYTES) {
            held = null;
        } else if (held != null) {
            held.add(event);
        }
    }

    private void sendPack() {
        if (!pack.isEmpty()) {
            send(ChangeKey.ofPack(life, pack.last()), pack.last(), pack.take());
        }
    }

    private void send(byte[] key, long last, byte[] value) {
        synchronized (this) {
            if (behind || over != null) {
                return; // it would follow a gap
            }
            sent.add(last);
        }
        unacknowledged++;
        try {
            var unused = producer.send(
                    new ProducerRecord<>(topic, partition, key, value), (place, failure) -> acknowledged(failure));
        } catch (RuntimeException refusal) { // as when this thread is interrupted
            acknowledged(refusal);
        }
    }

    private void acknowledged(@Nullable Exception failure) {
        synchronized (order) {
            unacknowledged--;
            if (failure != null) {
                fallBehind();
            }
            if (unacknowledged < PACK_FROM) {
                sendPack();
            }
        }
    }

    /** Has all changes that are not confirmed written as a bundle. */
    void fallBehind() {
        synchronized (this) {
            behind = true;
            held = null; // a bundle that is being written may not be enough
        }
        wakeWriter.run();
    }

    /** Has everything written again that is newer than a version: the log has lost its end. */
    void repair(VersionVector since) {
        synchronized (this) {
            lostSince = lostSince == null ? since : lostSince.meet(since);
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
        return behind && over == null;
    }

    /** Writes what has changed since the last confirmed change as one bundle. */
    void catchUp(BundleWriter writer) {
        VersionVector lost;
        long from;
        synchronized (this) {
            held = new ArrayList<>();
            heldBytes = 0;
            lost = lostSince;
            from = confirmed;
        }
        VersionVector version = replica.version();
        long last = version.get(identity);
        Iterator<byte[]> messages = replica.messagesSince(lost == null ? lowered(version, from) : lost);
        byte[] birth = lost == null ? null : ChangeKey.ofBirth(identity, life); // that may be lost as well
        writer.write(partition, birth, ChangeKey.ofChange(life, last), messages);
        synchronized (order) {
            byte[] unused = pack.take(); // the bundle has these changes
            release(last, lost).forEach(this::take);
        }
    }

    /* Goes back to single records after a bundle if that is possible, and returns the changes that have to be taken again. */
    private synchronized List<LocalEvent> release(long last, @Nullable VersionVector repaired) {
        List<LocalEvent> rest = held;
        held = null;
        lostSince = Objects.equals(lostSince, repaired) ? null : lostSince;
        if (rest == null || lostSince != null) {
            return List.of();
        }
        behind = false;
        taken = last;
        return rest;
    }

    /* with what all readers have at this place of the log */
    private VersionVector lowered(VersionVector version, long event) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        version.forEach((origin, number) -> {
            long known = origin.equals(identity) ? event : number;
            if (known > 0) {
                entries.put(origin, known);
            }
        });
        return VersionVector.copyOf(entries);
    }

    /** Notes that a change was read back, and counts. */
    void readBack(long event, boolean isBundle) {
        List<Waiting> done = new ArrayList<>();
        synchronized (this) {
            if (isBundle) {
                while (!sent.isEmpty() && sent.peek() <= event) {
                    sent.remove();
                }
                confirmed = Math.max(confirmed, event);
            } else if (!sent.isEmpty() && sent.peek() == event) {
                sent.remove();
                confirmed = event;
            } // otherwise one before it was given up, and a bundle will bring both
            while (!waiting.isEmpty() && waiting.peek().event <= confirmed) {
                done.add(waiting.remove());
            }
        }
        done.forEach(each -> each.future.completeAsync(() -> null, receipts));
    }

    /** Completes when all changes are in the log that were made here so far. */
    CompletableFuture<Void> confirmation() {
        long last = replica.version().get(identity);
        synchronized (this) {
            if (last <= confirmed) {
                return CompletableFuture.completedFuture(null);
            }
            if (over != null) {
                return CompletableFuture.failedFuture(over);
            }
            Waiting added = new Waiting(last, new CompletableFuture<>());
            waiting.add(added);
            return added.future;
        }
    }

    /** Whether all changes are in the log that were made here. */
    boolean isConfirmed() {
        long last = replica.version().get(identity);
        synchronized (this) {
            return last <= confirmed;
        }
    }

    /** How many numbers of own changes are not confirmed. */
    synchronized long unconfirmed() {
        return Math.max(0, taken - confirmed);
    }

    /** Ends it: what is not confirmed by now never will be. */
    void end(RuntimeException reason) {
        List<Waiting> lost;
        synchronized (this) {
            if (over != null) {
                return;
            }
            over = reason;
            lost = List.copyOf(waiting);
            waiting.clear();
        }
        /* not by this thread, since the application may go on with it */
        lost.forEach(each -> each.future.completeAsync(
                () -> {
                    throw reason;
                },
                receipts));
    }
}
