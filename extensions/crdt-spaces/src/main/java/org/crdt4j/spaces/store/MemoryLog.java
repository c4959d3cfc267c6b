// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.crdt4j.platform.ArrayComparison;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Entry;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Log;
import org.crdt4j.spaces.store.Store.Snapshot;
import org.jspecify.annotations.Nullable;

/** One generation of a space in a {@link MemoryStore}, whose lock guards it. */
final class MemoryLog {
    static final Comparator<String> BY_CODE_POINT = (left, right) -> ArrayComparison.compare(
            left.codePoints().toArray(), right.codePoints().toArray());

    private record Row(Entry entry, long tag) {}

    final NavigableMap<String, byte[]> marks = new TreeMap<>(BY_CODE_POINT);
    private final NavigableMap<Long, Row> rows = new TreeMap<>();
    private Head head;
    private @Nullable Snapshot snapshot;
    private long millis;

    MemoryLog(Head head) {
        this.head = head;
    }

    Head head() {
        return head;
    }

    void append(Append append, long tag, long now) {
        millis = Math.max(millis, now);
        for (Change change : append.changes()) {
            head = new Head(head.generation(), head.position() + 1, tag);
            Entry entry = new Entry(head.position(), Instant.ofEpochMilli(millis), change.author(), change.data());
            rows.put(head.position(), new Row(entry, tag));
        }
        marks.putAll(append.marks());
    }

    Log read(long after) {
        List<Entry> entries =
                rows.tailMap(after, false).values().stream().map(Row::entry).toList();
        return new Log(head, snapshot == null || snapshot.position() <= after ? null : snapshot, entries);
    }

    /** Returns whether a head is the present one, or a change of the log. */
    boolean has(Head seen) {
        Row row = rows.get(seen.position());
        boolean inLog = seen.generation() == head.generation() && row != null && row.tag() == seen.tag();
        return inLog || seen.equals(head);
    }

    boolean snapshot(Head seen, byte[] data) {
        if (seen.position() == 0 || !has(seen)) {
            return false;
        }
        snapshot = new Snapshot(seen.position(), data);
        rows.headMap(seen.position(), true).clear();
        return true;
    }
}
