// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks which objects are empty, and since when. */
final class EmptyObjects {

    private static final long NOT_ASKED = Long.MIN_VALUE;

    private final Map<ObjectEntry<?, ?, ?>, Long> since = new LinkedHashMap<>();

    /** Checks whether an object is empty after a change, and restarts its retention. */
    void changed(ObjectEntry<?, ?, ?> entry) {
        since.remove(entry);
        compacted(entry);
    }

    /** Checks whether an object is empty after a compaction, which does not change its value. */
    void compacted(ObjectEntry<?, ?, ?> entry) {
        if (entry.isEmpty()) {
            since.putIfAbsent(entry, NOT_ASKED);
        }
    }

    void forget(ObjectEntry<?, ?, ?> entry) {
        since.remove(entry);
    }

    /** Returns the objects that have been empty for this long, counted from the first call that found them empty. */
    List<ObjectEntry<?, ?, ?>> emptyFor(long millis, long nowMillis) {
        since.replaceAll((entry, start) -> start == NOT_ASKED ? nowMillis : start);
        return since.entrySet().stream()
                .filter(empty -> nowMillis - empty.getValue() >= millis)
                .<ObjectEntry<?, ?, ?>>map(Map.Entry::getKey)
                .toList();
    }
}
