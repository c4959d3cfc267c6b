// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The age of the data that one web request may see, and the values that it has loaded but may not share. Thread-safe. */
final class CacheRequest {
    private final Map<Entries, UnsharedEntries> loaded = new HashMap<>();
    private volatile long snapshot;

    CacheRequest(long snapshot) {
        this.snapshot = snapshot;
    }

    /** See {@link Caller#snapshot}. */
    long snapshot() {
        return snapshot;
    }

    /** Treats the request as if it began now. Its persistence contexts must be empty. */
    synchronized void restart() {
        loaded.clear();
        snapshot = Ticks.now();
    }

    synchronized void discardValues() {
        loaded.clear();
    }

    synchronized Entries.@Nullable Entry find(Entries cache, Object key) {
        UnsharedEntries values = loaded.get(cache);
        return values == null ? null : values.get(key);
    }

    synchronized void keep(Entries cache, Object key, Entries.Entry entry) {
        loaded.computeIfAbsent(cache, UnsharedEntries::new).put(key, entry);
    }
}
