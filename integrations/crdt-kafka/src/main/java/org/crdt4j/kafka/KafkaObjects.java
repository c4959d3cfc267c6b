// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.CatchUp;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaStats;
import org.crdt4j.replica.RoutedObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Objects that are spread over shards, which Apache Kafka keeps and shares: for more data than one process can hold, and for a history that is there
 * without peers being online. Any number of processes read and change the same objects at the same time.
 *
 * <pre>{@code
 * try (KafkaObjects objects = KafkaObjects.builder("shop", kafkaProperties).instance("till-1").open()) {
 *     objects.<String>set("cart/4711").add("milk");
 *     objects.counter("stock/tea").decrement();
 * }
 * }</pre>
 *
 * <p>The handles are those of a {@link Replica}. A change is made in memory and returns at once; it is in the log a moment later, and {@link #confirm} says
 * when. A shard is opened when one of its objects is used first, which reads all of the shard, and is closed when it was not used for a while. Handles and
 * listeners outlive that; a listener keeps its shard open.
 *
 * <p>Thread-safe.
 */
public final class KafkaObjects extends RoutedObjects implements AutoCloseable {

    /* the shards that a thread uses within confirm */
    private static final ThreadLocal<@Nullable Set<Shard>> USED = new ThreadLocal<>();

    private final Layout layout;
    private final Engine engine;
    private final Shards shards;
    private final AtomicBoolean closed = new AtomicBoolean();

    KafkaObjects(KafkaObjectsBuilder builder) {
        layout = builder.layout();
        engine = new Engine(builder, layout, this::replaced);
        shards = engine.shards;
        engine.start();
    }

    /**
     * Prepares the objects of a name.
     *
     * @param name how the names of the topics begin: {@code NAME.changes} and {@code NAME.states}
     * @param properties how to reach the brokers: {@code bootstrap.servers} and what they need to let this process in
     * @return a builder
     */
    public static KafkaObjectsBuilder builder(String name, Properties properties) {
        Map<String, Object> settings = new HashMap<>();
        properties.stringPropertyNames().forEach(key -> settings.put(key, properties.getProperty(key)));
        properties.forEach((key, value) -> settings.put(String.valueOf(key), value));
        return new KafkaObjectsBuilder(name, settings);
    }

    @Override
    protected <R> R with(String object, Function<? super Replica, ? extends R> use) {
        Shard shard = shards.take(layout.partitionOf(object));
        try {
            return use.apply(shard.replica);
        } finally {
            Set<Shard> noted = USED.get();
            if (noted != null) {
                noted.add(shard);
            }
            shards.giveBack(shard);
        }
    }

    @Override
    protected Subscription keepOpen(String object) {
        return shards.keepOpen(layout.partitionOf(object));
    }

    @Override
    protected void checkTogether(String object, String other) {
        if (layout.partitionOf(object) != layout.partitionOf(other)) {
            throw new IllegalArgumentException("'" + object + "' and '" + other
                    + "' are on different shards, and cannot be changed by one update: change them one after the"
                    + " other, or have together(...) of the builder name what they share");
        }
    }

    /**
     * The shard of an object, without opening it. Work on many objects is far faster if it is sorted by shard.
     *
     * @param object the name of the object
     * @return the number of the shard, which is that of its partition
     */
    public int shardOf(String object) {
        return layout.partitionOf(object);
    }

    /**
     * Changes several objects of one shard as one event: everywhere it is seen whole or not at all. Which objects share a shard is decided by {@link
     * KafkaObjectsBuilder#together}.
     *
     * <pre>{@code
     * objects.update("order/17", tx -> {
     *     tx.<String>set("order/17/items").add("tea");
     *     tx.counter("order/17/total").increment(3);
     * });
     * }</pre>
     *
     * @param object the name of any object of the shard
     * @param changes changes objects that it gets from the transaction
     * @throws IllegalArgumentException if the code uses an object of another shard, by any handle; nothing was done
     */
    @Override
    public void update(String object, Consumer<? super Transaction> changes) {
        super.update(object, changes);
    }

    /**
     * Makes changes, and says when they are in the log for certain: then they survive the end of this process.
     *
     * <pre>{@code
     * objects.confirm(() -> objects.<String>set("cart/4711").add("milk")).join();
     * }</pre>
     *
     * @param changes changes objects by handles of this instance, on the thread that calls it
     * @return completes when they are there, with all that was changed before on the same shards; with a {@link KafkaObjectsException} if they are lost, since
     *     another process has the name of this instance
     */
    public CompletableFuture<Void> confirm(Runnable changes) {
        Set<Shard> before = USED.get();
        Set<Shard> mine = new HashSet<>();
        USED.set(mine);
        try {
            changes.run();
        } finally {
            if (before == null) {
                USED.remove();
            } else {
                before.addAll(mine);
                USED.set(before);
            }
        }
        return all(List.copyOf(mine));
    }

    private static CompletableFuture<Void> all(List<Shard> changed) {
        return CompletableFuture.allOf(
                changed.stream().map(shard -> shard.outlet().confirmation()).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * What this instance has seen of the shard of an object. Taken after a change, it is a token of it, which can travel as {@linkplain
     * ShardVersions#toText text} to an instance that has to {@link #await} the change.
     *
     * @param object the name of the object
     * @return the version of one shard
     */
    public ShardVersions version(String object) {
        int partition = layout.partitionOf(object);
        return new ShardVersions(Map.of(partition, with(object, Replica::version)));
    }

    /**
     * What this instance has seen of all shards that are open here.
     *
     * @return the version of each
     */
    public ShardVersions version() {
        Map<Integer, VersionVector> versions = new HashMap<>();
        shards.all().forEach(shard -> versions.put(shard.partition, shard.replica.version()));
        return new ShardVersions(versions);
    }

    /**
     * Waits until this instance has seen what another one had seen; what is read afterwards has all of it, or is later. Opens the shards.
     *
     * @param versions the {@link #version} of the other instance
     * @param timeout how long to wait
     * @return whether it was seen in time
     * @throws InterruptedException if the thread was interrupted
     */
    public boolean await(ShardVersions versions, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
        check(versions);
        for (Map.Entry<Integer, VersionVector> each : versions.versions().entrySet()) {
            Shard shard = shards.take(each.getKey());
            try {
                if (!shard.replica.await(each.getValue(), Duration.ofNanos(Math.max(0, end - System.nanoTime())))) {
                    return false;
                }
            } finally {
                shards.giveBack(shard);
            }
        }
        return true;
    }

    /**
     * As {@link #await}, without a thread that waits. Shards that are not open are opened before this method returns.
     *
     * @param versions the {@link #version} of the other instance
     * @param timeout how long to wait
     * @return completes with whether it was seen in time
     */
    public CompletableFuture<Boolean> awaitAsync(ShardVersions versions, Duration timeout) {
        check(versions);
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (Map.Entry<Integer, VersionVector> each : versions.versions().entrySet()) {
            all = all.thenCombine(awaitAsync(each.getKey(), each.getValue(), timeout), Boolean::logicalAnd);
        }
        return all;
    }

    private CompletableFuture<Boolean> awaitAsync(int partition, VersionVector version, Duration timeout) {
        Shard shard = shards.take(partition);
        try {
            return shard.replica.awaitAsync(version, timeout).whenComplete((seen, failure) -> shards.giveBack(shard));
        } catch (RuntimeException failure) {
            shards.giveBack(shard);
            throw failure;
        }
    }

    private void check(ShardVersions versions) {
        for (int shard : versions.versions().keySet()) {
            if (shard < 0 || shard >= layout.shards()) {
                throw new IllegalArgumentException(
                        "there is no shard " + shard + ": they have the numbers 0 to " + (layout.shards() - 1));
            }
        }
    }

    /**
     * The progress of the shards that other threads are opening now.
     *
     * @return how many objects have been read of how many; empty if no shard of more than a thousand objects is being read
     */
    public Optional<CatchUp> catchUp() {
        return shards.opening().stream()
                .flatMap(shard -> shard.replica.catchUp().stream())
                .reduce((a, b) -> new CatchUp(a.received() + b.received(), a.expected() + b.expected()));
    }

    /** {@return what the replica of each open shard has counted since the shard was opened, by the number of the shard} */
    public Map<Integer, ReplicaStats> shardStats() {
        return shards.all().stream()
                .collect(Collectors.toUnmodifiableMap(shard -> shard.partition, shard -> shard.replica.stats()));
    }

    /** {@return what this instance has counted, for metrics and alarms} */
    public KafkaStats stats() {
        return engine.stats();
    }

    /**
     * Waits until all changes of this instance are in the log, and ends it. Its handles refuse all use from then on. Closing twice does no harm.
     *
     * @throws KafkaObjectsException if they are not there in time, since no broker answers: they are lost then. {@link KafkaObjectsBuilder#patience} says how
     *     long it waits
     */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        shards.close();
        Exception cause = null;
        try {
            all(valid()).get(layout.patience().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException late) {
            cause = late;
        } catch (InterruptedException interruption) {
            cause = interruption;
            Thread.currentThread().interrupt();
        } finally {
            engine.stop();
        }
        /* asked only now, since another thread may have been in the middle of a change */
        if (!valid().stream().allMatch(shard -> shard.outlet().isConfirmed())) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    "no broker has confirmed the last changes of this instance, so they may be lost",
                    cause);
        }
    }

    private List<Shard> valid() {
        return shards.all().stream().filter(shard -> !shard.isDisplaced()).toList();
    }

    /** Ends it without waiting for anything, as if the process was killed; for tests. */
    void kill() {
        closed.set(true);
        shards.close();
        engine.stop();
    }

    /** What does the work; for tests. */
    Engine engine() {
        return engine;
    }
}
