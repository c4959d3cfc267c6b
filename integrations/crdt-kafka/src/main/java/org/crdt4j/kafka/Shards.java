// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;

/**
 * The cache of open shards. A shard is opened on first use, and evicted when it is idle or least recently used. Thread-safe.
 */
final class Shards {

    private static final long WAIT_MILLIS = 20;
    private static final long DRAIN_MILLIS = 1_000;
    private static final long DRAIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The limits of the cache.
     *
     * @param idle the time without use after which a shard is closed
     * @param shards the maximum number of open shards
     * @param bytes their maximum total size, see {@link Footprint}
     */
    record Limits(Duration idle, int shards, long bytes) {}

    private final ShardOpener opener;
    private final Limits limits;
    private final Semaphore permits;
    private final ReentrantLock[] locks;

    /* how many listeners pin each shard; guarded by its lock */
    private final int[] pins;

    private final Map<Integer, Shard> open = new ConcurrentHashMap<>();

    /* the shards that are being loaded, oldest first */
    private final CopyOnWriteArrayList<Shard> opening = new CopyOnWriteArrayList<>();

    private volatile long drainAt = System.nanoTime();
    private final Runnable changed;
    private final BiConsumer<Replica, Replica> replaced;
    private volatile boolean closed;
    final AtomicLong opened = new AtomicLong();
    final AtomicLong displaced = new AtomicLong();

    /* both are set by tests */
    volatile long timeoutNanos;
    volatile Consumer<Shard> beforeReading = shard -> {};

    Shards(
            ShardOpener opener,
            TopicLayout layout,
            Limits limits,
            Runnable changed,
            BiConsumer<Replica, Replica> replaced) {
        this.opener = opener;
        this.timeoutNanos = layout.timeout().toNanos();
        this.limits = limits;
        this.changed = changed;
        this.replaced = replaced;
        permits = new Semaphore(limits.shards());
        locks = new ReentrantLock[layout.shards()];
        pins = new int[layout.shards()];
        for (int partition = 0; partition < locks.length; partition++) {
            locks[partition] = new ReentrantLock();
        }
    }

    /** Opens a shard if necessary, and keeps it open until it is released. */
    Shard acquire(int partition) {
        ReentrantLock lock = locks[partition];
        Shard before;
        Shard shard;
        lock.lock();
        try {
            checkOpen();
            before = open.get(partition);
            if (before != null && !before.isDisplaced()) {
                before.users++;
                return before;
            }
            shard = before == null ? openInRoom(partition) : openAgain(before);
            shard.users++;
            shard.usedAt = System.nanoTime();
            open.put(partition, shard);
        } finally {
            lock.unlock();
        }
        if (closed) { // closed concurrently; the engine may have missed this shard
            shard.end(closed());
            throw closed();
        }
        opened.incrementAndGet();
        changed.run();
        if (before != null) {
            replaced.accept(before.replica, shard.replica);
            closeIfUnused(before);
        }
        return shard;
    }

    private Shard openInRoom(int partition) {
        awaitRoom(
                permits::tryAcquire,
                partition,
                "all of the " + limits.shards() + " shards that may be open",
                "openShards");
        boolean isOpen = false;
        try {
            Shard shard = read(partition);
            isOpen = true;
            return shard;
        } finally {
            if (!isOpen) {
                permits.release();
            }
        }
    }

    private Shard openAgain(Shard before) {
        leave(before);
        return read(before.partition);
    }

    /* The size of a shard is unknown until it is loaded, so others are evicted as it grows. */
    private Shard read(int partition) {
        String full = "the shards that fill the " + limits.bytes() + " bytes that may be open";
        try {
            return opener.open(partition, shard -> {
                if (opening.addIfAbsent(shard)) {
                    beforeReading.accept(shard);
                }
                awaitRoom(() -> fitsWith(shard) || isAlone(shard), partition, full, "openBytes");
            });
        } finally {
            opening.removeIf(shard -> shard.partition == partition);
        }
    }

    /* One shard can always be opened, whatever its size. Of several that are being loaded, the others wait for the oldest. */
    private boolean isAlone(Shard shard) {
        return opening.indexOf(shard) == 0 && open.values().stream().allMatch(Shard::isDisplaced);
    }

    /* Measures no other shard: a thread may hold the lock of its replica, and wait for this shard. */
    private boolean fitsWith(Shard shard) {
        if (!fits()) {
            shard.footprint.measure(shard.replica);
        }
        return fits();
    }

    private boolean fits() {
        return bytes() <= limits.bytes();
    }

    /** Returns the size of the shards that are open or being loaded. */
    long bytes() {
        return counted().mapToLong(shard -> shard.footprint.bytes()).sum();
    }

    private Stream<Shard> counted() {
        return Stream.concat(opening.stream(), open.values().stream().filter(shard -> !shard.isDisplaced()));
    }

    private void leave(Shard gone) {
        displaced.incrementAndGet();
        opener.leave(gone.replica.id());
    }

    /** Pins a shard, or its replacement, until the subscription is closed. */
    Subscription keepOpen(int partition) {
        Shard shard = acquire(partition);
        count(partition, 1);
        release(shard);
        AtomicBoolean cancelled = new AtomicBoolean();
        return () -> {
            if (!cancelled.getAndSet(true)) {
                count(partition, -1);
            }
        };
    }

    private void count(int partition, int change) {
        locks[partition].lock();
        try {
            pins[partition] += change;
        } finally {
            locks[partition].unlock();
        }
    }

    /** Reopens the displaced shards that have listeners, and closes the other displaced ones. */
    void reopenDisplaced() {
        for (Shard shard : open.values()) {
            if (shard.isDisplaced() && !closeIfIdle(shard, 0, false) && pins[shard.partition] > 0) {
                release(acquire(shard.partition));
            }
        }
    }

    private void checkOpen() {
        if (closed) {
            throw closed();
        }
    }

    static KafkaObjectsException closed() {
        return new KafkaObjectsException(Reason.CLOSED, "the objects of this instance are closed: open them again");
    }

    private void awaitRoom(BooleanSupplier hasRoom, int partition, String full, String setting) {
        long end = System.nanoTime() + timeoutNanos;
        try {
            while (!hasRoom.getAsBoolean()) {
                checkOpen();
                if (closeOne(byAge().stream()
                        .filter(shard -> shard.partition != partition)
                        .toList())) {
                    continue;
                }
                if (System.nanoTime() - end > 0) {
                    throw new KafkaObjectsException(
                            Reason.TOO_MANY_SHARDS,
                            full + " are in use, have listeners, or have changes that no broker has confirmed: allow"
                                    + " more with " + setting + "(...)");
                }
                TimeUnit.MILLISECONDS.sleep(WAIT_MILLIS);
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new KafkaObjectsException(Reason.TOO_MANY_SHARDS, "interrupted while waiting for room", interruption);
        }
    }

    void release(Shard shard) {
        shard.usedAt = System.nanoTime();
        releaseWithoutUse(shard);
    }

    /** Releases a shard without counting that as a use. */
    void releaseWithoutUse(Shard shard) {
        ReentrantLock lock = locks[shard.partition];
        lock.lock();
        try {
            shard.users--;
        } finally {
            lock.unlock();
        }
        if (shard.isDisplaced()) {
            closeIfUnused(shard);
        }
    }

    private void closeIfUnused(Shard gone) {
        ReentrantLock lock = locks[gone.partition];
        lock.lock();
        try {
            if (gone.users == 0 && open.get(gone.partition) != gone) {
                gone.replica.close();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Evicts idle shards, and others if the total size has outgrown the limit. The most recently used one always stays.
     */
    void trim() {
        long idle = TimeUnit.NANOSECONDS.convert(limits.idle());
        open.values().forEach(shard -> closeIfIdle(shard, idle, false));
        boolean hasEvicted = true;
        while (hasEvicted && isTooLarge()) {
            List<Shard> byAge = byAge();
            hasEvicted = closeOne(byAge.subList(0, Math.max(0, byAge.size() - 1)));
        }
    }

    /* Measures from half the limit on, so that the bounds are tight when another shard needs room. */
    private boolean isTooLarge() {
        if (bytes() <= limits.bytes() / 2) {
            return false;
        }
        /* changes that are made while the shards are measured may replace each other too, so they count the next time */
        long size = counted()
                .mapToLong(shard -> open.get(shard.partition) == shard
                        ? shard.footprint.measure(shard.replica)
                        : shard.footprint.bytes())
                .sum();
        return size > limits.bytes();
    }

    private List<Shard> byAge() {
        record Aged(Shard shard, long age) {} // the times must not change while they are sorted
        long now = System.nanoTime();
        return open.values().stream()
                .map(shard -> new Aged(shard, now - shard.usedAt))
                .sorted(Comparator.comparingLong(Aged::age).reversed())
                .map(Aged::shard)
                .toList();
    }

    private boolean closeOne(List<Shard> candidates) {
        return candidates.stream().anyMatch(shard -> closeIfIdle(shard, 0, false))
                || candidates.stream().anyMatch(shard -> closeIfIdle(shard, 0, true));
    }

    /* A busy shard always has unconfirmed changes, so its users are blocked briefly. While no broker answers, this is tried
     * rarely. */
    private boolean drain(Shard shard) {
        if (System.nanoTime() - drainAt < 0) {
            return false;
        }
        try {
            shard.outbox().confirmation().get(DRAIN_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException late) {
            drainAt = System.nanoTime() + DRAIN_PAUSE_NANOS;
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /* Unconfirmed changes would be missing when the shard is reopened. */
    private boolean closeIfIdle(Shard shard, long nanos, boolean drains) {
        ReentrantLock lock = locks[shard.partition];
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (shard.users > 0 || pins[shard.partition] > 0) {
                return false; // checked first: a user may hold the replica's lock and wait for this one
            }
            boolean isDone = shard.isDisplaced()
                    || (System.nanoTime() - shard.usedAt >= nanos
                            && !shard.outbox().isBehind()
                            && (shard.outbox().isConfirmed() || (drains && drain(shard))));
            if (!isDone || !open.remove(shard.partition, shard)) {
                return false;
            }
            if (shard.isDisplaced()) {
                leave(shard);
            }
            shard.end(closed());
            shard.replica.close();
        } finally {
            lock.unlock();
        }
        permits.release();
        changed.run();
        return true;
    }

    /** Returns the shards that are being loaded. */
    List<Shard> opening() {
        return List.copyOf(opening);
    }

    /** Returns the open shards. */
    List<Shard> all() {
        return List.copyOf(open.values());
    }

    /** Refuses all further use. */
    void close() {
        closed = true;
    }
}
