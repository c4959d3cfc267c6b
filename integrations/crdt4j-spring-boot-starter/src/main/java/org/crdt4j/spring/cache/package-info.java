// SPDX-License-Identifier: Apache-2.0
/**
 * The caches behind Spring's annotations. No API.
 *
 * <p>Values stay in Caffeine, and only invalidations are replicated. {@code KeyGroups} puts each key into one of a fixed number of groups,
 * and {@code Invalidations} knows when each group was last invalidated. An entry has the time before its value was computed, and counts
 * only while its group was not invalidated since; so a load that races with an eviction leaves nothing stale. The price of groups is that an
 * eviction also drops the other keys of its group.
 */
@NullMarked
package org.crdt4j.spring.cache;

import org.jspecify.annotations.NullMarked;
