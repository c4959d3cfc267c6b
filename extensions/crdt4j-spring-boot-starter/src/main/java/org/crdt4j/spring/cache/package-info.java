// SPDX-License-Identifier: Apache-2.0
/**
 * The caches behind Spring's annotations. No API.
 *
 * <p>Values stay in Caffeine, and only invalidations are replicated. {@code KeyGroups} puts each key into one of a fixed number of groups,
 * which {@code OtherInstances} sends, and {@code Invalidations} knows when each key or group was last invalidated. An entry has the time
 * before its data was read, and counts only if its key was not invalidated since; so a load that races with an eviction leaves nothing
 * stale. The price of groups is that an eviction makes the other instances drop all keys of its group.
 *
 * <p>A {@code Caller} has that time, and the {@code CacheTransaction} that holds back evictions and loaded values until its end.
 */
@NullMarked
package org.crdt4j.spring.cache;

import org.jspecify.annotations.NullMarked;
