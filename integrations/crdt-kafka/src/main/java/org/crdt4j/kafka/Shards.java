// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.cache.Cache;
import org.jspecify.annotations.Nullable;

/** The open shards: a {@link Cache} that loads with the {@link ShardOpener} and counts their {@link Footprint}s. Thread-safe. */
final class Shards {

    private final ShardOpener opener;
    private final Cache.Limits limits;
    private final Cache<Integer, Shard> cache;
    private final List<Shard> opening = new CopyOnWriteArrayList<>();
    private final Runnable changed;
    private final BiConsumer<Replica, Replica> replaced;
    private volatile boolean closed;
    final AtomicLong opened = new AtomicLong();

    /* set by tests */
    volatile Consumer<Shard> beforeReading = shard -> {};

    /**
     * Creates an empty cache.
     *
     * @param changed called when a shard was opened or closed
     * @param replaced called with the replica of a displaced shard and its successor
     */
    Shards(ShardOpener opener, Cache.Limits limits, Runnable changed, BiConsumer<Replica, Replica> replaced) {
        this.opener = opener;
        this.limits = limits;
        this.changed = changed;
        this.replaced = replaced;
        this.cache = new Cache<>(limits, new Source());
    }

    private final class Source implements Cache.Source<Integer, Shard> {

        @Override
        public Shard create(Integer partition) {
            all().forEach(Shard::count);
            return opener.create(cache, partition, changed);
        }

        /* The size of a shard is unknown until it is loaded, so others are closed as it grows. */
        @Override
        public void load(Shard shard, @Nullable Shard before, Runnable admit) {
            opening.add(shard);
            try {
                beforeReading.accept(shard);
                opener.open(shard, () -> {
                    checkOpen();
                    shard.count();
                    if (cache.bytes() > limits.bytes()) {
                        // No other shard: a thread may hold the lock of its replica, and wait for this one.
                        shard.measure();
                    }
                    admit.run();
                });
                opened.incrementAndGet();
            } finally {
                opening.remove(shard);
            }
        }

        @Override
        public void replaced(Shard before, Shard after) {
            changed.run();
            replaced.accept(before.replica, after.replica);
        }

        @Override
        public RuntimeException full() {
            boolean isSize = cache.bytes() > limits.bytes();
            return new KafkaObjectsException(
                    Reason.TOO_MANY_SHARDS,
                    "the limit of " + (isSize ? limits.bytes() + " bytes" : limits.values() + " shards")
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

    /** Opens a shard if necessary, and keeps it open until it is released. */
    Shard acquire(int partition) {
        Shard shard = cache.acquire(partition);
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

    void release(Shard shard) {
        cache.release(shard);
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
        for (Shard shard : all()) {
            Shard successor = shard.isStale() ? cache.acquireIfLoaded(shard.partition) : null;
            if (successor != null) {
                cache.releaseUnused(successor);
            }
        }
    }

    /** Closes idle shards, and others if the total size has outgrown the limit. */
    void trim() {
        /* measured from half the limit on, so that the bounds are tight when another shard needs room */
        all().forEach(bytes() > limits.bytes() / 2 ? Shard::measure : Shard::count);
        cache.trim();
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

    /** Returns the open shards. */
    List<Shard> all() {
        return cache.values();
    }

    /** Refuses all further use, and returns whether the uses that had begun have ended. */
    boolean refuseUses() {
        closed = true;
        return cache.refuseUses();
    }

    /** Closes all shards, confirmed or not. */
    void close() {
        cache.close();
    }
}
