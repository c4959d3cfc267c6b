// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.annotation.InternalApi;

/** The meters {@code cache.*}, with the tags that Spring Boot gives them. Spring Boot itself binds only the caches that exist at the start. */
@InternalApi
public final class CacheMeters {

    private CacheMeters() {}

    /** Adds the meters of all present and later caches of a manager to a registry. */
    public static void bind(ReplicatedCacheManager manager, MeterRegistry registry) {
        Set<String> bound = ConcurrentHashMap.newKeySet();
        manager.observe(entries -> {
            if (bound.add(entries.name)) {
                new OfCache(entries).bindTo(registry);
            }
        });
    }

    private static final class OfCache extends CacheMeterBinder<Entries> {
        private final Entries entries;

        OfCache(Entries entries) {
            super(entries, entries.name, Tags.of("name", entries.name, "cache.manager", "cacheManager"));
            this.entries = entries;
        }

        @Override
        protected Long size() {
            return entries.values.estimatedSize();
        }

        @Override
        protected long hitCount() {
            return entries.hits.sum();
        }

        @Override
        protected Long missCount() {
            return entries.misses.sum();
        }

        @Override
        protected Long evictionCount() {
            return entries.evictions.sum();
        }

        @Override
        protected long putCount() {
            return entries.puts.sum();
        }

        @Override
        protected void bindImplementationSpecificMetrics(MeterRegistry registry) {}
    }
}
