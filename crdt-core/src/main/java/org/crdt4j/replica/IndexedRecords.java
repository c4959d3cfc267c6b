// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.crdt4j.replica.index.IndexEntries;

/**
 * The records that an {@linkplain TableIndex index} had for a key at one moment. Immutable and thread-safe. Its size, its IDs and its parts
 * cost no reading of records. If a record has a mutable part, each {@link #get} builds its own instance, so a reader cannot change the index.
 *
 * <p>The list keeps all records of its key in the heap, as they were at that moment, and so does a {@link #subList}. It is not serializable.
 * To store a page, for example in a session, copy it with {@link List#copyOf}.
 *
 * @param <I> the IDs
 * @param <R> the records
 * @since 4.0.0
 */
public final class IndexedRecords<I, R> extends AbstractList<R> implements RandomAccess {

    private final IndexEntries<I, R> entries;
    private final Class<R> type;
    private final int start;
    private final int size;

    IndexedRecords(IndexEntries<I, R> entries, Class<R> type) {
        this(entries, type, 0, entries.size());
    }

    private IndexedRecords(IndexEntries<I, R> entries, Class<R> type, int start, int size) {
        this.entries = entries;
        this.type = type;
        this.start = start;
        this.size = size;
    }

    /** {@return the number of records} */
    @Override
    public int size() {
        return size;
    }

    /** {@return the record at a position} */
    @Override
    public R get(int index) {
        return entries.recordAt(start + Objects.checkIndex(index, size), type);
    }

    /** {@return the IDs of the records, in the same order} */
    public List<I> ids() {
        return new Ids();
    }

    /** {@return the records from one position up to another, which is left out} This takes constant time. */
    @Override
    public IndexedRecords<I, R> subList(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return new IndexedRecords<>(entries, type, start + from, to - from);
    }

    private final class Ids extends AbstractList<I> implements RandomAccess {

        @Override
        public int size() {
            return size;
        }

        @Override
        public I get(int index) {
            return entries.idAt(start + Objects.checkIndex(index, size));
        }
    }
}
