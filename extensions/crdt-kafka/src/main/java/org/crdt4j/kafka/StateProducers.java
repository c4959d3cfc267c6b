// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the producers of the shards whose states are written again and again, since each new producer logs all its settings. Shards cannot
 * share one, because its transactional id fences the other writers of one shard. Thread-safe.
 */
final class StateProducers implements AutoCloseable {

    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMinutes(10);

    /* A producer has a thread and connections. It is kept for long only if its shard has needed one before within that time. */
    private static final long FIRST_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long REPEATED_NANOS = TimeUnit.MINUTES.toNanos(20);
    private static final long HEAP_FOR_A_PRODUCER = 8 << 20;

    private record Kept(Producer<byte[], byte[]> producer, long until) {}

    private final Clients clients;
    private final TopicLayout layout;
    private final long limit =
            Math.min(KafkaObjectsBuilder.DEFAULT_SHARDS, Runtime.getRuntime().maxMemory() / HEAP_FOR_A_PRODUCER);
    private final Map<Integer, Kept> kept = new ConcurrentHashMap<>();
    private final Map<Integer, Long> usedAt = new ConcurrentHashMap<>();
    private final Map<Integer, TransactionTime> afterFailures = new ConcurrentHashMap<>();
    private volatile boolean closed;
    final AtomicLong created = new AtomicLong();

    StateProducers(Clients clients, TopicLayout layout) {
        this.clients = clients;
        this.layout = layout;
    }

    /** Returns a new producer, which has fenced all others of a shard. */
    Producer<byte[], byte[]> create(int partition) {
        return create(partition, timeOf(partition));
    }

    Producer<byte[], byte[]> create(int partition, TransactionTime time) {
        created.incrementAndGet();
        return clients.transactional(layout.states() + "." + partition, TRANSACTION_TIMEOUT, time);
    }

    private TransactionTime timeOf(int partition) {
        return afterFailures.getOrDefault(partition, TransactionTime.FIRST);
    }

    /** Notes that a transaction has failed, so that the next one of its shard gets more time if it needs that. */
    void noteFailure(int partition, long spentNanos) {
        afterFailures.put(partition, timeOf(partition).afterFailure(spentNanos));
    }

    /** Takes the kept producer of a shard, if there is one. It cannot commit if another writer has begun since. */
    @Nullable
    Producer<byte[], byte[]> take(int partition) {
        Kept found = kept.remove(partition);
        if (found != null && clients.watch.hasEnded(found.producer)) {
            Clients.close(found.producer, Duration.ZERO);
            return null;
        }
        return found == null ? null : found.producer;
    }

    /** Keeps or closes a producer that has no open transaction. */
    void giveBack(int partition, Producer<byte[], byte[]> producer) {
        afterFailures.remove(partition);
        long now = System.nanoTime();
        Long before = usedAt.put(partition, now);
        long until = now + (before != null && now - before < REPEATED_NANOS ? REPEATED_NANOS : FIRST_NANOS);
        if (kept.size() >= limit || kept.putIfAbsent(partition, new Kept(producer, until)) != null) {
            Clients.close(producer, Duration.ZERO);
        } else if (closed) {
            discard(partition);
        }
    }

    void discard(int partition) {
        Producer<byte[], byte[]> producer = take(partition);
        if (producer != null) {
            Clients.close(producer, Duration.ZERO);
        }
    }

    void closeIdle(long nowNanos) {
        kept.forEach((partition, each) -> {
            if (nowNanos - each.until > 0) {
                discard(partition);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        kept.keySet().forEach(this::discard);
    }
}
