// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.IndexState.Entry;

/**
 * The records that an index had for a key at one moment. Immutable and thread-safe. Its size, its IDs and its parts cost no reading of records.
 *
 * @param <I> the IDs
 * @param <R> the records
 * @since 3.1.0
 */
public final class IndexedRecords<I, R> extends AbstractList<R> implements RandomAccess {

    private final SortedTree<Entry<I, R>, Entry<I, R>> entries;
    private final Class<R> type;
    private final int start;
    private final int size;

    IndexedRecords(SortedTree<Entry<I, R>, Entry<I, R>> entries, Class<R> type) {
        this(entries, type, 0, entries.size());
    }

    private IndexedRecords(SortedTree<Entry<I, R>, Entry<I, R>> entries, Class<R> type, int start, int size) {
        this.entries = entries;
        this.type = type;
        this.start = start;
        this.size = size;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public R get(int index) {
        return entry(index).version().find(type).orElseThrow();
    }

    /** {@return the IDs of the records, in the same order} */
    public List<I> ids() {
        return new Ids();
    }

    @Override
    public IndexedRecords<I, R> subList(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return new IndexedRecords<>(entries, type, start + from, to - from);
    }

    Entry<I, R> entry(int index) {
        return entries.valueAt(start + Objects.checkIndex(index, size));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged record keeps its entry
    boolean showsTheSameAs(IndexedRecords<I, R> other) {
        boolean isSame = size == other.size;
        for (int index = 0; isSame && index < size; index++) {
            isSame = entry(index) == other.entry(index)
                    || (entry(index).id().equals(other.entry(index).id())
                            && Contents.areExactlySame(get(index), other.get(index)));
        }
        return isSame;
    }

    private final class Ids extends AbstractList<I> implements RandomAccess {

        @Override
        public int size() {
            return size;
        }

        @Override
        public I get(int index) {
            return entry(index).id();
        }
    }
}
