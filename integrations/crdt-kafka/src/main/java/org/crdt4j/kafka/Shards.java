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

/** The open shards: opened by their first use, and closed after a while without use, or when others need the room. Thread-safe. */
final class Shards {

    private static final long WAIT_MILLIS = 20;
    private static final long DRAIN_MILLIS = 1_000;
    private static final long DRAIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * What may be open.
     *
     * @param idle after how long without use a shard is closed
     * @param shards how many may be open
     * @param bytes how large they may be together, see {@link Footprint}
     */
    record Limits(Duration idle, int shards, long bytes) {}

    private final ShardOpener opener;
    private final Limits limits;
    private final Semaphore room;
    private final ReentrantLock[] doors;

    /* how many listeners keep a shard open; guarded by its door */
    private final int[] kept;

    private final Map<Integer, Shard> open = new ConcurrentHashMap<>();

    /* those that are being read, the oldest first */
    private final CopyOnWriteArrayList<Shard> opening = new CopyOnWriteArrayList<>();

    private volatile long drainAt = System.nanoTime();
    private final Runnable changed;
    private final BiConsumer<Replica, Replica> replaced;
    private volatile boolean closed;
    final AtomicLong opened = new AtomicLong();
    final AtomicLong displaced = new AtomicLong();

    /* both are set by tests */
    volatile long patienceNanos;
    volatile Consumer<Shard> beforeReading = shard -> {};

    Shards(ShardOpener opener, Layout layout, Limits limits, Runnable changed, BiConsumer<Replica, Replica> replaced) {
        this.opener = opener;
        this.patienceNanos = layout.patience().toNanos();
        this.limits = limits;
        this.changed = changed;
        this.replaced = replaced;
        room = new Semaphore(limits.shards());
        doors = new ReentrantLock[layout.shards()];
        kept = new int[layout.shards()];
        for (int partition = 0; partition < doors.length; partition++) {
            doors[partition] = new ReentrantLock();
        }
    }

    /** Opens a shard if need be, and keeps it open until it is given back. */
    Shard take(int partition) {
        ReentrantLock door = doors[partition];
        Shard before;
        Shard shard;
        door.lock();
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
            door.unlock();
        }
        if (closed) { // meanwhile, and the engine may not have seen this shard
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
                room::tryAcquire,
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
                room.release();
            }
        }
    }

    private Shard openAgain(Shard before) {
        leave(before);
        return read(before.partition);
    }

    /* The size of a shard is known only when it has been read, so room is made step by step. */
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

    /* One shard can always be opened, however large it is. Of several that are being read, the others wait for the oldest. */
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

    /** The size of the shards that are open or being read. */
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

    /** Keeps a shard open, or the one that takes its place, until that is ended. */
    Subscription keepOpen(int partition) {
        Shard shard = take(partition);
        count(partition, 1);
        giveBack(shard);
        AtomicBoolean over = new AtomicBoolean();
        return () -> {
            if (!over.getAndSet(true)) {
                count(partition, -1);
            }
        };
    }

    private void count(int partition, int change) {
        doors[partition].lock();
        try {
            kept[partition] += change;
        } finally {
            doors[partition].unlock();
        }
    }

    /** Opens the shards again whose identity another process has taken over, if they have listeners; closes the others. */
    void settle() {
        for (Shard shard : open.values()) {
            if (shard.isDisplaced() && !closeIfIdle(shard, 0, false) && kept[shard.partition] > 0) {
                giveBack(take(shard.partition));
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
        long end = System.nanoTime() + patienceNanos;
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

    void giveBack(Shard shard) {
        shard.usedAt = System.nanoTime();
        giveBackUnused(shard);
    }

    /** Gives a shard back after work that should not keep it open. */
    void giveBackUnused(Shard shard) {
        ReentrantLock door = doors[shard.partition];
        door.lock();
        try {
            shard.users--;
        } finally {
            door.unlock();
        }
        if (shard.isDisplaced()) {
            closeIfUnused(shard);
        }
    }

    private void closeIfUnused(Shard gone) {
        ReentrantLock door = doors[gone.partition];
        door.lock();
        try {
            if (gone.users == 0 && open.get(gone.partition) != gone) {
                gone.replica.close();
            }
        } finally {
            door.unlock();
        }
    }

    /** Closes the shards that were not used for a while, and those that no longer fit since shards have grown. The one that was used last always fits. */
    void trim() {
        long idle = TimeUnit.NANOSECONDS.convert(limits.idle());
        open.values().forEach(shard -> closeIfIdle(shard, idle, false));
        boolean goesOn = true;
        while (goesOn && isTooLarge()) {
            List<Shard> byAge = byAge();
            goesOn = closeOne(byAge.subList(0, Math.max(0, byAge.size() - 1)));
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

    /* A shard that is changed all the time is never confirmed by chance, so its users wait a moment. While no broker answers, that is tried rarely. */
    private boolean drain(Shard shard) {
        if (System.nanoTime() - drainAt < 0) {
            return false;
        }
        try {
            shard.outlet().confirmation().get(DRAIN_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException late) {
            drainAt = System.nanoTime() + DRAIN_PAUSE_NANOS;
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /* what is not confirmed would not be found when the shard is opened again */
    private boolean closeIfIdle(Shard shard, long nanos, boolean drains) {
        ReentrantLock door = doors[shard.partition];
        if (!door.tryLock()) {
            return false;
        }
        try {
            if (shard.users > 0 || kept[shard.partition] > 0) {
                return false; // first of all: a user may hold the replica's lock, and wait for this one
            }
            boolean isDone = shard.isDisplaced()
                    || (System.nanoTime() - shard.usedAt >= nanos
                            && !shard.outlet().isBehind()
                            && (shard.outlet().isConfirmed() || (drains && drain(shard))));
            if (!isDone || !open.remove(shard.partition, shard)) {
                return false;
            }
            if (shard.isDisplaced()) {
                leave(shard);
            }
            shard.end(closed());
            shard.replica.close();
        } finally {
            door.unlock();
        }
        room.release();
        changed.run();
        return true;
    }

    /** Those that are being read now. */
    List<Shard> opening() {
        return List.copyOf(opening);
    }

    /** Those that are open now. */
    List<Shard> all() {
        return List.copyOf(open.values());
    }

    /** Refuses all further use. */
    void close() {
        closed = true;
    }
}
