// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.message.EmptySince;

/** Tracks which objects are empty or deleted, and since when. */
final class EmptyObjects {

    /* later than any time */
    private static final long NOT_ASKED = Long.MAX_VALUE;

    /* After a restart, an object stays longer than the retention by at most this part of it. */
    private static final int NOTES_PER_RETENTION = 4;

    private Map<ObjectEntry<?, ?, ?>, Long> since = Collections.emptyMap();
    private Map<Long, Set<ObjectEntry<?, ?, ?>>> byTime = Collections.emptyMap();

    /* the latest notes of the storage, while it is being read */
    private List<EmptySince> restored = List.of();

    /**
     * Restarts the retention of an object that a change has left empty. Each update calls this, so it asks only what costs nothing, and
     * leaves an object that has content again to {@link #check}.
     */
    void changed(ObjectEntry<?, ?, ?> entry) {
        boolean isEmpty = entry instanceof DottedEntry<?, ?, ?> ? entry.isEmpty() : entry.isDeletedGeneration();
        if (isEmpty && entry.isIndexed && since.getOrDefault(entry, 0L) != NOT_ASKED) {
            forget(entry);
            put(entry, NOT_ASKED);
        }
    }

    /** Notes and returns whether an object is empty. A retention that has begun continues. */
    boolean check(ObjectEntry<?, ?, ?> entry) {
        boolean isEmpty = entry.isEmpty() || entry.isDeletedGeneration();
        if (!isEmpty) {
            forget(entry);
        } else if (!since.containsKey(entry)) {
            put(entry, NOT_ASKED);
        }
        return isEmpty;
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

    int size() {
        return since.size();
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
        begin(nowMillis);
        List<ObjectEntry<?, ?, ?>> due = new ArrayList<>();
        for (var empty : byTime.entrySet()) {
            if (nowMillis - empty.getKey() < millis) {
                break;
            }
            due.addAll(empty.getValue());
        }
        return due.stream().filter(this::check).toList();
    }

    private void begin(long nowMillis) {
        Set<ObjectEntry<?, ?, ?>> found = byTime.remove(NOT_ASKED);
        if (found != null) {
            found.forEach(entry -> put(entry, Math.min(nowMillis, restoredTimeOf(entry))));
        }
        restored = List.of();
    }

    private long restoredTimeOf(ObjectEntry<?, ?, ?> entry) {
        for (EmptySince note : restored) {
            if (note.events().covers(entry.clock().vector())) {
                return note.millis();
            }
        }
        return NOT_ASKED;
    }

    /** Takes a note of the storage. Each closing writes its notes in the order of their times, and these replace those of the closing before. */
    void restore(EmptySince note) {
        restored = Stream.concat(restored.stream().filter(each -> each.millis() < note.millis()), Stream.of(note))
                .toList();
    }

    /** Returns the notes for the storage: one for the dropped objects, which its records bring back, and a few for the others. */
    List<EmptySince> notes(long retentionMillis, long nowMillis, VersionVector floor) {
        begin(nowMillis);
        if (byTime.isEmpty() && floor.isEmpty()) {
            return List.of();
        }
        long span = 1 + retentionMillis / NOTES_PER_RETENTION;
        Map<Long, EmptySince> bySpan = new TreeMap<>(Map.of(Long.MIN_VALUE, new EmptySince(0, floor)));
        MutableCausalContext events = new MutableCausalContext(CausalContext.of(floor));
        byTime.forEach((time, entries) -> {
            entries.stream()
                    .filter(entry -> entry.isEmpty() || entry.isDeletedGeneration())
                    .forEach(entry -> entry.clock().vector().forEach(events::fill));
            bySpan.put(
                    Math.max(Math.min(time, nowMillis), nowMillis - retentionMillis - span) / span,
                    new EmptySince(time, events.vector()));
        });
        return List.copyOf(bySpan.values());
    }
}
