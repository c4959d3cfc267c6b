// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** The values of one cache at this instance. Thread-safe: changes take the monitor of the invalidations, and a shared hit takes none. */
final class Entries {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");

    /**
     * A value, the time before it was computed, and the start of its time to live, which includes the wait for a commit.
     *
     * @param isWinner whether {@link Entries#putIfAbsent} has stored it
     */
    record Entry(@Nullable Object get, int group, long since, long bornNanos, boolean isWinner)
            implements Cache.ValueWrapper {

        Entry from(long time) {
            return new Entry(get, group, time, bornNanos, isWinner);
        }
    }

    /** A running load. It has a thread until the call of its loader returns. */
    private record Load(
            CompletableFuture<@Nullable Object> result, long since, AtomicReference<@Nullable Thread> thread) {
        boolean isOfThisThread() {
            return Thread.currentThread().equals(thread.get());
        }
    }

    final String name;
    final long maximumSize;
    final boolean isTransactional;
    final com.github.benmanes.caffeine.cache.Cache<Object, Entry> values;
    final LongAdder hits = new LongAdder();
    final LongAdder misses = new LongAdder();
    final LongAdder puts = new LongAdder();

    /** Counts the entries that were dropped for their number or age, or because of another instance. */
    final LongAdder evictions = new LongAdder();

    /** The group and the time of a thread's last miss in a {@link DirectCache}. */
    @SuppressWarnings("ThreadLocalUsage") // one for each cache
    final ThreadLocal<long[]> lastMiss = ThreadLocal.withInitial(() -> new long[] {Invalidations.ALL, 0});

    private final OtherInstances others;
    private final Invalidations invalidations;
    private final long lifetimeNanos;
    private final AtomicBoolean hasWarnedOfKeys = new AtomicBoolean();

    /* not in Caffeine, where a load would hold up evictions */
    private final ConcurrentMap<Object, Load> loads = new ConcurrentHashMap<>();

    Entries(String name, OtherInstances others, long maximumSize, Duration lifetime, boolean isTransactional) {
        this.name = name;
        this.others = others;
        this.maximumSize = maximumSize;
        this.isTransactional = isTransactional;
        invalidations = others.invalidationsOf(name);
        lifetimeNanos = TimeUnit.NANOSECONDS.convert(lifetime);
        values = Caffeine.newBuilder()
                .maximumSize(maximumSize)
                .expireAfterWrite(lifetime)
                .evictionListener((key, entry, cause) -> evictions.increment())
                .build();
    }

    int groupOf(Object key) {
        return KeyGroups.of(key, opaque -> {});
    }

    /* Keys that share a group do no harm to a cache that is only cleared as a whole. */
    private int groupToInvalidate(Object key) {
        return KeyGroups.of(key, this::warnOfKeys);
    }

    private void warnOfKeys(Class<?> opaque) {
        if (hasWarnedOfKeys.compareAndSet(false, true)) {
            LOGGER.log(
                    Level.WARNING,
                    "the keys of the cache {0} cannot be grouped by their {1}, so an eviction makes the other instances drop"
                            + " all entries that differ only in it; use strings, numbers, UUIDs, dates, enums or records of these",
                    name,
                    opaque.getTypeName());
        }
    }

    @Nullable
    Entry find(Object key, Caller caller) {
        Entry entry = peek(key, caller);
        (entry == null ? misses : hits).increment();
        return entry;
    }

    private @Nullable Entry peek(Object key, Caller caller) {
        CacheTransaction transaction = caller.transaction();
        if (transaction != null) {
            Entry own = ifValid(key, transaction.find(this, key));
            if (own != null) {
                return own;
            } else if (transaction.bypasses(this, key)) {
                return null;
            }
        }
        Entry shared = shared(key);
        return shared != null || caller.request() == null
                ? shared
                : ifValid(key, caller.request().find(this, key));
    }

    private @Nullable Entry ifValid(Object key, @Nullable Entry own) {
        return own != null && isAlive(own) && invalidations.isKeyValid(key, own.group, own.since) ? own : null;
    }

    private @Nullable Entry shared(Object key) {
        Entry entry = values.getIfPresent(key);
        if (entry == null || (isAlive(entry) && invalidations.isGroupValid(entry.group, entry.since))) {
            return entry;
        } else if (values.asMap().remove(key, entry)) {
            evictions.increment();
        }
        return null;
    }

    private boolean isAlive(Entry entry) {
        return System.nanoTime() - entry.bornNanos < lifetimeNanos;
    }

    /** Keeps a value that was read: for all callers if it is committed and current, and otherwise for the caller's transaction or request. */
    void fill(Object key, @Nullable Object value, Caller caller) {
        Entry entry = new Entry(value, groupOf(key), caller.snapshot(), System.nanoTime(), false);
        boolean isShared = !caller.maySeeUncommittedData() && share(key, entry);
        if (!isShared && caller.transaction() != null) {
            caller.transaction().keep(this, key, entry.from(caller.began()));
        } else if (!isShared && caller.request() != null) {
            caller.request().keep(this, key, entry.from(caller.began()));
        }
    }

    /** Keeps an entry for all callers, and returns false instead if its key was invalidated since. Other instances keep theirs. */
    boolean share(Object key, Entry entry) {
        others.announce(name);
        synchronized (invalidations) {
            if (!invalidations.isKeyValid(key, entry.group, entry.since)) {
                return false;
            }
            values.asMap().merge(key, entry, (old, fresh) -> old.since > fresh.since ? old : fresh);
        }
        puts.increment();
        return true;
    }

    /** Keeps a value that was written, and invalidates the key at the other instances. A transaction may roll back, so there it only evicts. */
    void put(Object key, @Nullable Object value, long since, Caller caller) {
        if (caller.transaction() != null) {
            evict(key, caller);
            return;
        }
        int group = groupToInvalidate(key);
        synchronized (invalidations) {
            boolean isLatest = invalidations.isKeyValid(key, group, since);
            long time = invalidations.invalidateKey(key, group);
            if (isLatest) {
                values.put(key, new Entry(value, group, time, System.nanoTime(), false));
                puts.increment();
            } else {
                values.invalidate(key);
            }
        }
        invalidateElsewhere(Set.of(group));
        caller.afterEviction();
    }

    /**
     * Returns the entry of a key, or else keeps a value for all callers at once. Spring demands that also in a transaction. If that has
     * evicted the key, a shared entry may be older than its write, so only another winner counts as present.
     */
    @Nullable
    Entry putIfAbsent(Object key, @Nullable Object value, Caller caller) {
        Entry found = find(key, caller);
        if (found != null) {
            return found;
        }
        others.announce(name);
        int group = groupOf(key);
        CacheTransaction transaction = caller.transaction();
        boolean hasEvicted = transaction != null && transaction.bypasses(this, key);
        Entry entry;
        boolean wins = false;
        synchronized (invalidations) {
            entry = shared(key);
            if (entry == null || (hasEvicted && !entry.isWinner)) {
                wins = true;
                entry = new Entry(value, group, Ticks.now(), System.nanoTime(), true);
                values.put(key, entry);
                puts.increment();
            }
        }
        if (transaction != null && hasEvicted) {
            transaction.keep(this, key, entry);
        }
        return wins ? null : entry;
    }

    void evict(Object key, Caller caller) {
        boolean isDeferred =
                caller.transaction() != null && caller.transaction().evictAtEnd(this, key);
        Set<Integer> groups = drop(Set.of(key));
        if (!isDeferred) {
            invalidateElsewhere(groups);
            caller.afterEviction();
        }
    }

    void clear(Caller caller) {
        boolean isDeferred =
                caller.transaction() != null && caller.transaction().evictAtEnd(this, null);
        Set<Integer> groups = dropAll();
        if (!isDeferred) {
            invalidateElsewhere(groups);
            caller.afterEviction();
        }
    }

    /** Invalidates some keys at this instance, and returns their groups. */
    Set<Integer> drop(Set<Object> keys) {
        Set<Integer> groups = new HashSet<>();
        for (Object key : keys) {
            int group = groupToInvalidate(key);
            groups.add(group);
            synchronized (invalidations) {
                invalidations.invalidateKey(key, group);
                values.invalidate(key);
            }
        }
        return groups;
    }

    /** Like {@link #drop}, for all keys. */
    Set<Integer> dropAll() {
        values.invalidateAll();
        invalidations.invalidateGroup(Invalidations.ALL);
        return Set.of(Invalidations.ALL);
    }

    void invalidateElsewhere(Set<Integer> groups) {
        if (!groups.isEmpty()) {
            others.invalidate(name, groups);
        }
    }

    /**
     * Loads a missing value once for all callers. One that comes after an invalidation does not join a load from before it, and one that
     * may see uncommitted data loads for itself. So does a loader that asks for its own key, which would otherwise wait for itself.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // finish passes the outcome on
    CompletableFuture<@Nullable Object> load(
            Object key, Supplier<? extends CompletableFuture<?>> loader, Caller caller) {
        int group = groupOf(key);
        Load mine =
                new Load(new CompletableFuture<>(), caller.snapshot(), new AtomicReference<>(Thread.currentThread()));
        Load load = caller.maySeeUncommittedData()
                ? mine
                : Objects.requireNonNull(loads.merge(
                        key,
                        mine,
                        (running, next) ->
                                invalidations.isKeyValid(key, group, running.since) && !running.isOfThisThread()
                                        ? running
                                        : next));
        if (load == mine) {
            start(key, loader, caller).whenComplete((value, failure) -> finish(key, mine, caller, value, failure));
            mine.thread.set(null);
        }
        return load.result.copy();
    }

    private CompletableFuture<?> start(Object key, Supplier<? extends CompletableFuture<?>> loader, Caller caller) {
        try {
            Entry meanwhile = peek(key, caller);
            return meanwhile != null
                    ? CompletableFuture.completedFuture(meanwhile.get)
                    : Objects.requireNonNull(loader.get());
        } catch (RuntimeException | Error failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private void finish(Object key, Load load, Caller caller, @Nullable Object value, @Nullable Throwable failure) {
        if (failure == null) {
            fill(key, value, caller);
        }
        loads.remove(key, load);
        if (failure == null) {
            load.result.complete(value);
        } else {
            load.result.completeExceptionally(failure);
        }
    }
}
