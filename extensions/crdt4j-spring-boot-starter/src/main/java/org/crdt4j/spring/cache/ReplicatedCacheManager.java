// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;

/** Creates the caches on first use. Thread-safe. */
@InternalApi
public final class ReplicatedCacheManager implements CacheManager, AutoCloseable {

    private final Map<String, Entries> caches = new ConcurrentHashMap<>();
    private final List<Consumer<Entries>> observers = new CopyOnWriteArrayList<>();
    private final OtherInstances others;
    private final ToLongFunction<String> sizes;
    private final Function<String, Duration> lifetimes;
    private final Set<String> nonTransactional;

    /**
     * Creates the manager.
     *
     * @param objects the replica or space that carries the invalidations
     * @param sizes the largest number of entries, by the name of a cache
     * @param lifetimes how long an entry is kept, by the name of a cache
     */
    public ReplicatedCacheManager(
            ReplicaObjects objects, ToLongFunction<String> sizes, Function<String, Duration> lifetimes) {
        this(List.of(objects), sizes, lifetimes, Set.of());
    }

    /**
     * Creates a manager that sends each invalidation through all of some replicas and spaces.
     *
     * @param nonTransactional the names of the caches that share each value at once, also in a transaction
     */
    public ReplicatedCacheManager(
            List<ReplicaObjects> carriers,
            ToLongFunction<String> sizes,
            Function<String, Duration> lifetimes,
            Collection<String> nonTransactional) {
        this(carriers, sizes, lifetimes, nonTransactional, replica -> () -> true);
    }

    /**
     * Creates a manager that writes nothing to the empty storage of a replica until its node has the data.
     *
     * @param hasData gives for a replica the test whether its node has the data
     */
    public ReplicatedCacheManager(
            List<ReplicaObjects> carriers,
            ToLongFunction<String> sizes,
            Function<String, Duration> lifetimes,
            Collection<String> nonTransactional,
            Function<Replica, BooleanSupplier> hasData) {
        others = new OtherInstances(carriers, hasData, Invalidations::new);
        this.sizes = sizes;
        this.lifetimes = lifetimes;
        this.nonTransactional = Set.copyOf(nonTransactional);
    }

    @Override
    public Cache getCache(String name) {
        return new DirectCache(entries(name));
    }

    /** Includes the caches of the other instances, so that clearing each name clears all caches. */
    @Override
    public Collection<String> getCacheNames() {
        Set<String> names = new TreeSet<>(caches.keySet());
        names.addAll(others.cacheNames());
        return Collections.unmodifiableSet(names);
    }

    /** Runs a check once on another thread, when this instance first has something to tell the others. */
    public void atFirstEviction(Runnable check) {
        others.atFirstInvalidation(check);
    }

    /** Returns the first error in a thread after which evictions may be missing. A lack of heap or threads is repaired, and not reported. */
    public Optional<String> threadFailure() {
        return others.threadFailure();
    }

    /** Ends the work in the background. Evictions that still wait for the data of the node are dropped. */
    @Override
    public void close() {
        others.close();
    }

    /** Gives an observer each cache of this instance, now or when it is created. It may get a cache twice. */
    void observe(Consumer<Entries> observer) {
        observers.add(observer);
        caches.values().forEach(observer);
    }

    /** Lets the annotations tell the caches when a call began and what it is for, unless the application resolves caches in its own way. */
    public void resolveFor(CacheAspectSupport aspect) {
        CacheResolver present = aspect.getCacheResolver();
        if (present == null
                || (present.getClass() == SimpleCacheResolver.class
                        && ((SimpleCacheResolver) present).getCacheManager() == this)) {
            aspect.setCacheResolver(this::resolve);
        }
    }

    private Collection<Cache> resolve(CacheOperationInvocationContext<?> call) {
        boolean isLoad = call.getOperation() instanceof CacheableOperation;
        Set<String> names = call.getOperation().getCacheNames();
        List<Cache> resolved = new ArrayList<>(names.size());
        for (String name : names) {
            resolved.add(new CallCache(entries(name), isLoad));
        }
        return resolved;
    }

    private Entries entries(String name) {
        Entries known = caches.get(name);
        if (known != null) {
            return known;
        }
        Entries created = caches.computeIfAbsent(
                name,
                absent -> new Entries(
                        name,
                        others,
                        sizes.applyAsLong(name),
                        lifetimes.apply(name),
                        !nonTransactional.contains(name)));
        observers.forEach(observer -> observer.accept(created));
        return created;
    }
}
