// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction has evicted, and the values that it has loaded but may not share yet. Thread-safe, since the result of an
 * asynchronous method arrives on another thread, possibly after the end.
 */
final class CacheTransaction {

    /** The part of one cache. */
    private static final class Part {
        final UnsharedEntries loaded;
        final Set<Object> evicted = new HashSet<>();
        boolean isCleared;

        Part(Entries cache) {
            loaded = new UnsharedEntries(cache);
        }
    }

    private enum State {
        OPEN,
        COMMITTED,
        ROLLED_BACK
    }

    /** See {@link Caller#snapshot}. */
    final long snapshot;

    /** The request whose persistence context the transaction may use. That context can be older than the transaction. */
    final @Nullable CacheRequest request;

    private final long began;
    private final boolean isReadOnly;
    private final Map<Entries, Part> parts = new HashMap<>();
    private volatile boolean hasEvicted;
    private volatile State state = State.OPEN;

    CacheTransaction(long began, long snapshot, boolean isReadOnly, @Nullable CacheRequest request) {
        this.began = began;
        this.request = request;
        this.snapshot = snapshot;
        this.isReadOnly = isReadOnly;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    boolean hasEvicted() {
        return hasEvicted;
    }

    /** A write can come long before its eviction, and not every database enforces that a transaction is read-only. */
    boolean mayHaveWritten() {
        return state != State.COMMITTED && (!isReadOnly || hasEvicted);
    }

    /** Returns whether the shared entry of a key may lack a write of this transaction. */
    synchronized boolean bypasses(Entries cache, Object key) {
        Part part = parts.get(cache);
        return part != null && (part.isCleared || part.evicted.contains(key));
    }

    synchronized Entries.@Nullable Entry find(Entries cache, Object key) {
        Part part = parts.get(cache);
        return part == null ? null : part.loaded.get(key);
    }

    synchronized void keep(Entries cache, Object key, Entries.Entry entry) {
        if (isOpen()) {
            partOf(cache).loaded.put(key, entry);
        }
    }

    /** Notes an eviction for the end, and returns false if the transaction has ended already. A null key stands for all keys. */
    synchronized boolean evictAtEnd(Entries cache, @Nullable Object key) {
        if (!isOpen()) {
            return false;
        }
        hasEvicted = true;
        if (key == null) {
            partOf(cache).isCleared = true;
        } else {
            partOf(cache).evicted.add(key);
        }
        return true;
    }

    private Part partOf(Entries cache) {
        return parts.computeIfAbsent(cache, Part::new);
    }

    synchronized void discardValues() {
        parts.values().forEach(part -> part.loaded.clear());
    }

    /** Repeats the evictions, since others may have loaded the old values again, and shares the loaded values after a commit. */
    void end(boolean isCommitted) {
        Map<Entries, Part> ended;
        synchronized (this) {
            state = isCommitted ? State.COMMITTED : State.ROLLED_BACK;
            ended = Map.copyOf(parts);
            parts.clear();
        }
        /* Sending can fail, so all caches of this instance come first. */
        Map<Entries, Set<Integer>> groups = new HashMap<>();
        ended.forEach((cache, part) -> groups.put(cache, part.isCleared ? cache.dropAll() : cache.drop(part.evicted)));
        groups.forEach(Entries::invalidateElsewhere);
        if (isCommitted) {
            ended.forEach((cache, part) -> part.loaded.forEach((key, entry) -> publish(cache, key, entry)));
        } else if (request != null) {
            request.discardValues(); // Spring empties the persistence context, so that a retry reads again
        }
    }

    /* The request keeps its entities but not the snapshot of this transaction, so an eviction since the begin makes it load again. */
    private void publish(Entries cache, Object key, Entries.Entry entry) {
        if (!cache.share(key, entry.from(snapshot)) && request != null) {
            request.keep(cache, key, entry.from(began));
        }
    }
}
