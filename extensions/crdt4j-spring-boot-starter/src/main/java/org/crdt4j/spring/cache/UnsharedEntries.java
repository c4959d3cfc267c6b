// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one cache that only a transaction or a request may see. Not thread-safe.
 *
 * <p>A hash map is cheaper to create than a cache of Caffeine, so the entries move there only when some have to be dropped. Dropping the
 * least recently used one instead would give no hit to a job that loops over a few more keys than fit.
 */
final class UnsharedEntries {
    private final long maximumSize;
    private Map<Object, Entries.Entry> entries = new HashMap<>();

    UnsharedEntries(Entries cache) {
        maximumSize = cache.maximumSize;
    }

    Entries.@Nullable Entry get(Object key) {
        return entries.get(key);
    }

    void put(Object key, Entries.Entry entry) {
        if (entries instanceof HashMap && entries.size() >= maximumSize) {
            Map<Object, Entries.Entry> bounded = Caffeine.newBuilder()
                    .maximumSize(maximumSize)
                    .executor(Runnable::run)
                    .<Object, Entries.Entry>build()
                    .asMap();
            bounded.putAll(entries);
            entries = bounded;
        }
        entries.put(key, entry);
    }

    void forEach(BiConsumer<Object, Entries.Entry> action) {
        entries.forEach(action);
    }

    void clear() {
        entries.clear();
    }
}
