// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.time.Duration;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.map.MultiMap;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges invalidations and the names of caches with the other instances, through a replica, a space or both. Thread-safe.
 *
 * <p>The shared object of a cache has a random token for each group, which an invalidation replaces. So its size is bounded, concurrent
 * invalidations do not hide each other, and an instance that was cut off finds exactly the groups that changed.
 */
final class OtherInstances {

    private static final Logger LOGGER = Logger.named("org.crdt4j.spring");
    private static final String PREFIX = "crdt4j/cache/";
    private static final String NAMES = "crdt4j/caches";
    private static final String RECEIVING = "receiving an eviction";

    private final ThreadFailure failure = new ThreadFailure(
            LOGGER,
            "the cache",
            "Restart the application. Until then, old values may be served for crdt4j.cache.time-to-live");
    private final Workers threads = Workers.unlimited("crdt4j-cache", failure);
    private final Retry dropAll = new Retry(this::invalidateAllHere);
    private final List<ReplicaObjects> carriers;
    private final Supplier<Invalidations> ofNewCache;
    private final IdentityHashMap<ReplicaObjects, HeldWrites> heldWrites = new IdentityHashMap<>();
    private final Map<String, Invalidations> invalidations = new ConcurrentHashMap<>();
    private final Set<String> announced = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Runnable> firstCheck = new AtomicReference<>();

    /**
     * Listens for all caches at once, because a transaction may be older than the first use of a cache. That also loads a space and keeps
     * it loaded, so no request waits for it.
     */
    OtherInstances(
            List<ReplicaObjects> carriers,
            Function<Replica, BooleanSupplier> hasData,
            Supplier<Invalidations> ofNewCache) {
        this.ofNewCache = ofNewCache;
        this.carriers = List.copyOf(carriers);
        for (ReplicaObjects carrier : carriers) {
            if (carrier instanceof Space space) {
                space.onChange(PREFIX, this::receive);
            } else {
                Replica replica = (Replica) carrier;
                replica.onChange(PREFIX, this::receive);
                heldWrites.put(
                        replica,
                        new HeldWrites(
                                replica,
                                hasData.apply(replica),
                                threads,
                                (cache, groups) -> write(replica, cache, groups)));
            }
        }
    }

    /* The event does not come again, so after an error any entry may be old. */
    private void receive(ObjectChange<?> event) {
        try {
            invalidateHere(event);
        } catch (Error thrown) {
            dropAll.run();
            failure.survived(RECEIVING, thrown);
        }
    }

    private void invalidateAllHere() {
        invalidations.values().forEach(ofCache -> ofCache.invalidateGroup(Invalidations.ALL));
    }

    private void invalidateHere(ObjectChange<?> event) {
        if (!event.local() && event.change() instanceof MapChange<?, ?> change) {
            Invalidations ofCache = invalidationsOf(event.name().substring(PREFIX.length()));
            for (Map<?, ?> groups : List.of(change.added(), change.updated(), change.removed())) {
                groups.keySet().forEach(group -> ofCache.invalidateGroup((Integer) group));
            }
        }
    }

    Invalidations invalidationsOf(String cache) {
        return invalidations.computeIfAbsent(cache, absent -> ofNewCache.get());
    }

    void atFirstInvalidation(Runnable check) {
        firstCheck.set(check);
    }

    /** Invalidates some groups at all other instances. */
    void invalidate(String cache, Set<Integer> groups) {
        Runnable check = firstCheck.getAndSet(null);
        if (check != null) {
            threads.after("looking for peers", Duration.ZERO, check); // the caller may hold the lock of the replica
        }
        send(cache, groups);
    }

    private void send(String cache, Set<Integer> groups) {
        for (ReplicaObjects carrier : carriers) {
            HeldWrites held = heldWrites.get(carrier);
            if (held == null || !held.hold(cache, groups)) {
                write(carrier, cache, groups);
            }
        }
    }

    /** Invalidates some groups, which also makes the cache known. Without groups, it only announces the cache. */
    private static void write(ReplicaObjects carrier, String cache, Set<Integer> groups) {
        if (!groups.isEmpty()) {
            long token = ThreadLocalRandom.current().nextLong();
            carrier.object(PREFIX + cache, MultiMap.<Integer, Long>type()).update(tokens -> {
                for (int group : groups) {
                    tokens.removeAll(group);
                    tokens.put(group, token);
                }
            });
        } else if (!carrier.set(NAMES).contains(cache)) {
            carrier.set(NAMES).add(cache);
        }
    }

    /** Tells the others that a cache has values here. A read must not fail for that, so after a refusal the next call tries again. */
    void announce(String cache) {
        if (announced.contains(cache)) {
            return;
        }
        try {
            send(cache, Set.of());
            announced.add(cache);
        } catch (RuntimeException refusal) {
            LOGGER.log(Level.DEBUG, "the other instances cannot be told of the cache " + cache + " now", refusal);
        }
    }

    /** Returns the caches that any instance has announced or invalidated. Releases before 0.7.0 announce none. */
    Set<String> cacheNames() {
        Set<String> names = new HashSet<>();
        for (ReplicaObjects carrier : carriers) {
            names.addAll(carrier.<String>set(NAMES).snapshot());
            List<String> objects = carrier instanceof Space space
                    ? space.names(PREFIX, "", Integer.MAX_VALUE)
                    : ((Replica) carrier).names(PREFIX).toList();
            objects.forEach(object -> names.add(object.substring(PREFIX.length())));
        }
        return names;
    }

    Optional<String> threadFailure() {
        return failure.get();
    }

    void close() {
        threads.close();
    }
}
