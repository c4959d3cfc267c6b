// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.spaces.store.Store.Entry;

/**
 * Describes consecutive entries of a log that are stored in one mark.
 *
 * @param after the position before the first
 * @param last the position of the last
 * @param from the time of the first
 * @param bytes the size of their data without compression
 */
record Chapter(long after, long last, Instant from, long bytes) {

    /** A chapter is read whole for a page of the history, so it ends at about this size. */
    static final int MAX_BYTES = 512 << 10;

    static Chapter of(List<Entry> entries) {
        Entry first = entries.get(0);
        long bytes = entries.stream().mapToLong(entry -> entry.data().length).sum();
        return new Chapter(first.position() - 1, first.position() + entries.size() - 1, first.time(), bytes);
    }

    /** Divides consecutive entries into those of chapters. */
    static List<List<Entry>> divide(List<Entry> entries) {
        List<List<Entry>> parts = new ArrayList<>();
        long bytes = MAX_BYTES;
        for (Entry entry : entries) {
            if (bytes + entry.data().length > MAX_BYTES) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.get(parts.size() - 1).add(entry);
            bytes += entry.data().length;
        }
        return parts;
    }

    boolean has(long position) {
        return after < position && position <= last;
    }

    /* Columns of the data pay only if the entries are alike. */
    static byte[] encode(List<Entry> entries) {
        byte[] inRows = encode(entries, 0);
        byte[] inColumns = encode(entries, Columns.MOST);
        return inColumns.length < inRows.length ? inColumns : inRows;
    }

    private static byte[] encode(List<Entry> entries, int columns) {
        Bytes.Out out = new Bytes.Out().count(entries.size());
        long millis = 0;
        for (Entry entry : entries) {
            out.count(entry.time().toEpochMilli() - millis);
            millis = entry.time().toEpochMilli();
        }
        entries.forEach(entry -> out.text(entry.author()));
        entries.forEach(entry -> out.count(entry.data().length));
        return out.count(columns)
                .data(Columns.join(entries.stream().map(Entry::data).toList(), columns))
                .toMark();
    }

    List<Entry> decode(byte[] mark) {
        Bytes.In in = new Bytes.In(mark);
        int size = in.size();
        if (size != last - after) {
            throw Bytes.damaged();
        }
        long[] millis = new long[size];
        for (int index = 0; index < size; index++) {
            millis[index] = (index == 0 ? 0 : millis[index - 1]) + in.count();
        }
        List<String> authors = Stream.generate(in::text).limit(size).toList();
        int[] lengths = IntStream.generate(in::size).limit(size).toArray();
        int columns = (int) Math.min(in.count(), Integer.MAX_VALUE);
        List<byte[]> data = Columns.split(in.data(), lengths, columns);
        List<Entry> entries = new ArrayList<>(size);
        for (int index = 0; index < size; index++) {
            entries.add(new Entry(
                    after + 1 + index, Instant.ofEpochMilli(millis[index]), authors.get(index), data.get(index)));
        }
        return entries;
    }
}
