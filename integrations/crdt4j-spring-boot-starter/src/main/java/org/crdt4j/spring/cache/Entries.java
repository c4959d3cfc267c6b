// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The values of one cache at this instance. Thread-safe. */
final class Entries {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            Entries.class.getClassLoader());

    /** A value, and the time before it was computed. */
    record Entry(@Nullable Object get, int group, long since) implements Cache.ValueWrapper {}

    private record Load(CompletableFuture<@Nullable Object> result, long since) {}

    final String name;
    final Invalidations invalidations;
    final com.github.benmanes.caffeine.cache.Cache<Object, Entry> values;

    /** The group and the time of a thread's last miss in a {@link DirectCache}. */
    @SuppressWarnings("ThreadLocalUsage") // one for each cache
    final ThreadLocal<long[]> lastMiss = ThreadLocal.withInitial(() -> new long[] {Invalidations.ALL, 0});

    /* not in Caffeine, where a load would hold up evictions */
    private final ConcurrentMap<Object, Load> loads = new ConcurrentHashMap<>();

    Entries(String name, Invalidations invalidations, long size, Duration lifetime) {
        this.name = name;
        this.invalidations = invalidations;
        values = Caffeine.newBuilder()
                .maximumSize(size)
                .expireAfterWrite(lifetime)
                .build();
    }

    @Nullable
    Entry find(Object key) {
        Entry entry = values.getIfPresent(key);
        if (entry == null || invalidations.isValid(entry.group, entry.since)) {
            return entry;
        }
        values.asMap().remove(key, entry);
        return null;
    }

    /** Keeps a value that was read, unless its key was invalidated since. Other instances keep theirs. */
    void fill(Object key, @Nullable Object value, long since) {
        int group = KeyGroups.of(key);
        if (invalidations.isValid(group, since)) {
            values.asMap().merge(key, new Entry(value, group, since), (old, fresh) -> old.since > since ? old : fresh);
        }
    }

    /** Keeps a value that was written, and invalidates the key at the other instances. A transaction may roll back, so there it only evicts. */
    void put(Object key, @Nullable Object value, long since) {
        if (HAS_TRANSACTIONS && Transactions.isActive()) {
            evict(key);
            return;
        }
        int group = KeyGroups.of(key);
        fill(key, value, invalidations.replace(group, since));
        invalidations.elsewhere(group);
    }

    void evict(Object key) {
        values.invalidate(key);
        invalidate(KeyGroups.of(key));
    }

    void clear() {
        values.invalidateAll();
        invalidate(Invalidations.ALL);
    }

    /* Until a transaction has ended, others would load the old value again. */
    private void invalidate(int group) {
        invalidations.here(group);
        if (HAS_TRANSACTIONS && Transactions.isActive()) {
            Transactions.afterwards(() -> {
                invalidations.here(group);
                invalidations.elsewhere(group);
            });
        } else {
            invalidations.elsewhere(group);
        }
    }

    /** Loads a missing value once for all callers. One that comes after an invalidation does not join a load from before it. */
    @SuppressWarnings("FutureReturnValueIgnored") // finish passes the outcome on
    CompletableFuture<@Nullable Object> load(Object key, Supplier<? extends CompletableFuture<?>> loader) {
        int group = KeyGroups.of(key);
        Load mine = new Load(new CompletableFuture<>(), invalidations.now());
        Load load = Objects.requireNonNull(loads.merge(
                key, mine, (running, next) -> invalidations.isValid(group, running.since) ? running : next));
        if (load == mine) {
            start(key, loader).whenComplete((value, failure) -> finish(key, mine, value, failure));
        }
        return load.result.copy();
    }

    private CompletableFuture<?> start(Object key, Supplier<? extends CompletableFuture<?>> loader) {
        try {
            Entry meanwhile = find(key);
            return meanwhile != null
                    ? CompletableFuture.completedFuture(meanwhile.get)
                    : Objects.requireNonNull(loader.get());
        } catch (RuntimeException | Error failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private void finish(Object key, Load load, @Nullable Object value, @Nullable Throwable failure) {
        if (failure == null) {
            fill(key, value, load.since);
        }
        loads.remove(key, load);
        if (failure == null) {
            load.result.complete(value);
        } else {
            load.result.completeExceptionally(failure);
        }
    }

    /** Loaded only if the application has Spring's transactions. */
    private static final class Transactions {

        static boolean isActive() {
            return TransactionSynchronizationManager.isSynchronizationActive();
        }

        static void afterwards(Runnable action) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    action.run();
                }
            });
        }
    }
}
