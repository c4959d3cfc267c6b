// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.platform.Streams;

/** Tracks which objects are empty or deleted, and since when. */
final class EmptyObjects {

    /* later than any time */
    private static final long NOT_ASKED = Long.MAX_VALUE;

    private Map<ObjectEntry<?, ?, ?>, Long> since = Collections.emptyMap();
    private Map<Long, Set<ObjectEntry<?, ?, ?>>> byTime = Collections.emptyMap();

    /** Checks whether an object is empty after a change, and restarts its retention. */
    void changed(ObjectEntry<?, ?, ?> entry) {
        forget(entry);
        compacted(entry);
    }

    /** Checks whether an object is empty after a compaction, which does not change its value. */
    void compacted(ObjectEntry<?, ?, ?> entry) {
        if ((entry.isEmpty() || entry.isDeletedGeneration()) && !since.containsKey(entry)) {
            put(entry, NOT_ASKED);
        }
    }

    /** Records that an object, if it is empty, has been so since before the replica was opened. */
    void unchangedSince(ObjectEntry<?, ?, ?> entry, long millis) {
        Long start = since.get(entry);
        if (start != null && start > millis) {
            forget(entry);
            put(entry, millis);
        }
    }

    private void put(ObjectEntry<?, ?, ?> entry, long start) {
        since = OnDemand.map(since);
        since.put(entry, start);
        byTime = OnDemand.map(byTime, TreeMap::new);
        byTime.computeIfAbsent(start, time -> new LinkedHashSet<>()).add(entry);
    }

    void forget(ObjectEntry<?, ?, ?> entry) {
        Long start = since.remove(entry);
        if (start != null) {
            byTime.computeIfPresent(
                    start, (time, entries) -> entries.remove(entry) && entries.isEmpty() ? null : entries);
        }
    }

    /** Returns the objects that have been empty for this long, counted from the first call that found them empty. Visits no others. */
    List<ObjectEntry<?, ?, ?>> emptyFor(long millis, long nowMillis) {
        Set<ObjectEntry<?, ?, ?>> found = byTime.remove(NOT_ASKED);
        if (found != null) {
            found.forEach(entry -> put(entry, nowMillis));
        }
        return Streams.takeWhile(byTime.entrySet().stream(), empty -> nowMillis - empty.getKey() >= millis)
                .flatMap(empty -> empty.getValue().stream())
                .toList();
    }
}
