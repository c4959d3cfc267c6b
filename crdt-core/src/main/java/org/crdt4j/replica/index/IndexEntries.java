// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.SortedTree;

/**
 * Entries in the order of their index, which are found by their position. Immutable. They do not refer to the comparator, since that may lead
 * to the definition of the index.
 */
public final class IndexEntries<I, R> {

    private static final IndexEntries<?, ?> NONE = new IndexEntries<>(SortedTree.byRankOnly());

    private final SortedTree<IndexEntry<I, R>, IndexEntry<I, R>> tree;

    private IndexEntries(SortedTree<IndexEntry<I, R>, IndexEntry<I, R>> tree) {
        this.tree = tree;
    }

    @SuppressWarnings("unchecked") // it is empty and immutable
    static <I, R> IndexEntries<I, R> none() {
        return (IndexEntries<I, R>) NONE;
    }

    /** Returns the entries of a list, in its order. */
    static <I, R> IndexEntries<I, R> of(List<IndexEntry<I, R>> sorted) {
        return new IndexEntries<>(SortedTree.ofSorted((_, _) -> -1, sorted, Function.identity(), Function.identity()));
    }

    public int size() {
        return tree.size();
    }

    public I idAt(int position) {
        return at(position).id();
    }

    /** Returns a record of a key. It is built if no reader holds it, and for each call if it is mutable. */
    public R recordAt(int position, Class<R> type) {
        return at(position).version().find(type).orElseThrow();
    }

    /** Passes on the ID and the document of each entry. */
    public void forEach(BiConsumer<I, RecordVersion> action) {
        tree.forEach((entry, _) -> action.accept(entry.id(), entry.version()));
    }

    /** Whether other entries of the same index have the same IDs and records. */
    @SuppressWarnings("ReferenceEquality") // an unchanged record keeps its entry
    public boolean showTheSameAs(IndexEntries<I, R> other, Class<R> type) {
        if (size() != other.size()) {
            return false;
        }
        for (int position = 0; position < size(); position++) {
            if (!idAt(position).equals(other.idAt(position))) {
                return false;
            }
        }
        for (int position = 0; position < size(); position++) {
            if (at(position).version() != other.at(position).version()
                    && !Contents.areExactlySame(recordAt(position, type), other.recordAt(position, type))) {
                return false;
            }
        }
        return true;
    }

    IndexEntry<I, R> at(int position) {
        return tree.valueAt(position);
    }

    /** Returns a copy of the first entries, which does not keep the others in the heap. */
    IndexEntries<I, R> first(int limit) {
        if (size() <= limit) {
            return this;
        }
        List<IndexEntry<I, R>> first = new ArrayList<>(limit);
        for (Iterator<IndexEntry<I, R>> all = tree.values(); first.size() < limit; ) {
            first.add(all.next());
        }
        return of(first);
    }

    IndexEntries<I, R> with(int position, IndexEntry<I, R> entry) {
        return new IndexEntries<>(tree.withEntryAt(position, entry, entry));
    }

    IndexEntries<I, R> without(int position) {
        return new IndexEntries<>(tree.withoutEntryAt(position));
    }
}
