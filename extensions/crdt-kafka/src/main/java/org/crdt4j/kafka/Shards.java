// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.replica.host.HostedTwins;
import org.crdt4j.threads.ThreadFailure;
import org.jspecify.annotations.Nullable;

/** The open shards: a {@link Cache} that loads with the {@link ShardOpener} and counts their {@link Footprint}s. Thread-safe. */
final class Shards {

    /* A measurement visits the whole shard, so its cost is a constant for each change only after some growth. */
    private static final double LEAST_GROWTH_TO_MEASURE = 0.125;

    private final ShardOpener opener;
    private final MemoryBudget budget;
    private final Cache.Limits limits;
    private final Cache<Integer, Shard> cache;
    private final List<Shard> opening = new CopyOnWriteArrayList<>();
    private final Runnable changed;
    private final BiConsumer<Replica, Replica> replaced;
    private final ThreadFailure failure;

    /* It is a field because the first use of a literal needs heap. */
    private final String movingListeners;

    /* A flag for each shard that was ever opened. The first change sets it, which must need no heap. */
    private final Map<Integer, AtomicBoolean> written = new ConcurrentHashMap<>();

    private volatile boolean refusesApplication;
    private volatile boolean closed;
    final AtomicLong opened = new AtomicLong();

    /* set by tests */
    volatile Consumer<Shard> beforeReading = shard -> {};

    /**
     * Creates an empty cache.
     *
     * @param changed called when a shard was opened or closed
     * @param replaced called with the replica of a stale shard and its successor
     */
    Shards(
            ShardOpener opener,
            Cache.Limits limits,
            MemoryBudget budget,
            Runnable changed,
            BiConsumer<Replica, Replica> replaced,
            ThreadFailure failure) {
        this.failure = failure;
        this.movingListeners = "moving the listeners to a shard that was opened again";
        this.opener = opener;
        this.limits = limits;
        this.budget = budget;
        this.changed = changed;
        this.replaced = replaced;
        this.cache = new Cache<>(limits, new Source());
    }

    private final class Source implements Cache.Source<Integer, Shard> {

        @Override
        public Shard create(Integer partition) {
            all().forEach(Shard::count);
            AtomicBoolean isWritten = written.computeIfAbsent(partition, _ -> new AtomicBoolean());
            return opener.create(cache, partition, budget, () -> isWritten.set(true), changed);
        }

        /* The size of a shard is unknown until it is loaded, so others are closed as it grows. */
        @Override
        public void load(Shard shard, @Nullable Shard before, Runnable admit) {
            opening.add(shard);
            try {
                beforeReading.accept(shard);
                opener.open(shard, () -> makeRoom(shard, admit), () -> cache.isOldestLoad(shard.partition));
                opened.incrementAndGet();
            } finally {
                opening.remove(shard);
            }
        }

        /* It measures no other shard: a thread may hold the lock of its replica, and wait for this one. */
        private void makeRoom(Shard shard, Runnable admit) {
            checkOpen();
            shard.count();
            shard.measureHeapIfUrgent();
            if (cache.bytes() > limits.bytes()) {
                shard.measure();
            }
            admit.run();
        }

        @Override
        public @Nullable Supplier<RuntimeException> copiesOf(RuntimeException failure) {
            return failure instanceof KafkaObjectsException ours ? ours::copy : null;
        }

        @Override
        public void replaced(Shard before, Shard after) {
            try {
                changed.run();
                replaced.accept(before.replica, after.replica);
            } catch (Error lost) { // some listeners may have stayed with the old replica
                failure.report(movingListeners, lost);
                throw lost;
            }
        }

        /* An application that listens to all shards has none to close. By default it is refused only when the heap is nearly full. */
        @Override
        public long allowanceForPins() {
            return budget.limitsHeap() ? limits.bytes() / 3 : 0;
        }

        @Override
        public RuntimeException full() {
            boolean isSize = cache.bytes() > limits.bytes();
            String size = limits.bytes() + " bytes"
                    + (budget.limitsHeap() ? ", or " + budget.heapLimit + " bytes of heap," : "");
            return new KafkaObjectsException(
                    Reason.TOO_MANY_SHARDS,
                    "the limit of " + (isSize ? size : limits.values() + " shards")
                            + " is reached, and all open shards are in use, have listeners or have unconfirmed changes:"
                            + " allow more with " + (isSize ? "openBytes" : "openShards") + "(...)");
        }

        @Override
        public RuntimeException closed() {
            return Shards.closed();
        }
    }

    static KafkaObjectsException closed() {
        return new KafkaObjectsException(Reason.CLOSED, "the objects of this instance are closed: open them again");
    }

    private void checkOpen() {
        if (closed) {
            throw closed();
        }
    }

    /** Opens a shard for the application if necessary, and keeps it open until it is released. */
    Shard acquire(int partition) {
        if (refusesApplication) {
            throw closed();
        }
        Shard shard = acquireForStates(partition);
        if (refusesApplication) { // concurrently; closing may have missed this use
            cache.releaseUnused(shard);
            throw closed();
        }
        return shard;
    }

    /** Like {@link #acquire}, but it also works while the instance writes its last states. */
    Shard acquireForStates(int partition) {
        Shard shard = acquireAdmitted(partition);
        if (closed) { // concurrently; the engine may have missed this shard
            cache.releaseUnused(shard);
            throw closed();
        }
        if (!shard.isAnnounced) {
            shard.isAnnounced = true;
            changed.run();
        }
        return shard;
    }

    private Shard acquireAdmitted(int partition) {
        while (true) {
            Shard shard = cache.acquire(partition);
            boolean isAdmitted = false;
            try {
                isAdmitted = shard.admitsUser();
                if (isAdmitted) {
                    return shard;
                }
            } finally {
                if (!isAdmitted) {
                    cache.releaseUnused(shard);
                }
            }
        }
    }

    void release(Shard shard) {
        cache.release(shard);
    }

    /** Releases a shard that is not expected to be used again, so that it is closed soon. */
    void releaseIdle(Shard shard) {
        cache.releaseIdle(shard);
    }

    /** Returns a shard if it is open, without holding it. */
    @Nullable
    Shard peek(int partition) {
        Shard shard = cache.peek(partition);
        return shard == null || shard.isStale() ? null : shard;
    }

    /** Runs background work on each shard that can be changed, which stays open meanwhile. */
    void forEachWritable(Consumer<Shard> work) {
        forEachOpen(shard -> {
            if (shard.isWritable()) {
                work.accept(shard);
            }
        });
    }

    /** Runs background work on each shard that is not stale. With a list of {@link #all}, it would keep closed shards in the heap. */
    void forEachOpen(Consumer<Shard> work) {
        partitions(shard -> true).forEach(partition -> ifOpen(partition, work));
    }

    /* The shard stays open meanwhile, so that the budget counts it for as long as it is in the heap. */
    private void ifOpen(int partition, Consumer<Shard> work) {
        Shard shard = cache.acquireIfReady(partition);
        if (shard != null) {
            try {
                work.accept(shard);
            } finally {
                cache.releaseUnused(shard);
            }
        }
    }

    /** Returns the numbers of the open shards that meet a condition. */
    List<Integer> partitions(Predicate<Shard> condition) {
        return all().stream().filter(condition).map(shard -> shard.partition).toList();
    }

    /** Returns the numbers of the shards that this instance has changed. */
    Set<Integer> written() {
        return written.entrySet().stream()
                .filter(entry -> entry.getValue().get())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Releases a shard without counting that as a use. */
    void releaseUnused(Shard shard) {
        cache.releaseUnused(shard);
    }

    /** Runs a function on a shard, which is open meanwhile. */
    <R> R with(int partition, Function<? super Shard, ? extends R> use) {
        Shard shard = acquire(partition);
        try {
            return use.apply(shard);
        } finally {
            release(shard);
        }
    }

    /** Keeps a shard, or its replacement, open until the subscription is closed. */
    Subscription keepOpen(int partition) {
        return with(partition, shard -> cache.pin(partition));
    }

    /** Replaces the stale shards, so that their listeners go on. */
    void reopenStale() {
        for (int partition : partitions(Shard::isStale)) {
            Shard successor = cache.acquireIfLoaded(partition);
            if (successor != null) {
                cache.releaseUnused(successor);
            }
        }
    }

    /** Closes idle shards, and others if the total size has outgrown the limit. */
    void trim() {
        /* measured from half the limit on, so that the bounds are tight when another shard needs room */
        if (bytes() > limits.bytes() / 2) {
            forEachOpen(Shard::measure);
        } else {
            all().forEach(Shard::count);
        }
        measureHeap();
        cache.trim();
        HostedTwins.dropUnused();
        if (!budget.limitsHeap()) {
            trimTwins();
        }
    }

    /* The copies of mutable values get the room that the data leave. A read makes them again, so they never close a shard or refuse one. */
    private void trimTwins() {
        long room = Math.max(0, limits.bytes() - bytes());
        for (Shard shard : all()) {
            long taken = shard.footprint.twinBytes();
            if (taken <= room) {
                room -= taken;
            } else {
                ifOpen(shard.partition, open -> open.footprint.dropKeptReads());
            }
        }
    }

    private void measureHeap() {
        all().forEach(shard -> shard.footprint.countKeptReads());
        for (int left = cache.size(); left > 0 && budget.isMeasurementDue(); left--) {
            all().stream()
                    .max(Comparator.comparingDouble(shard -> shard.footprint.relativeGrowth()))
                    .filter(shard -> shard.footprint.relativeGrowth() > LEAST_GROWTH_TO_MEASURE)
                    .ifPresent(shard -> ifOpen(shard.partition, Shard::measureHeap));
        }
    }

    /** Returns an upper bound of the size of the shards that are open or being loaded. */
    long bytes() {
        return Stream.concat(opening.stream(), all().stream().filter(shard -> !shard.isStale()))
                .mapToLong(shard -> shard.footprint.bytes())
                .sum();
    }

    /** Returns the shards that are being loaded. */
    List<Shard> opening() {
        return List.copyOf(opening);
    }

    /** Returns the open shards, for a brief look. */
    List<Shard> all() {
        return cache.values();
    }

    /** Refuses further uses by the application, and returns whether those that had begun have ended. */
    boolean refuseApplication() {
        refusesApplication = true;
        return cache.awaitUnused();
    }

    /** Refuses all further use, and aborts the loads. */
    void refuseUses() {
        refusesApplication = true;
        closed = true;
        cache.refuseNewUses();
    }

    /** Closes all shards, confirmed or not. */
    void close() {
        cache.close();
    }
}
