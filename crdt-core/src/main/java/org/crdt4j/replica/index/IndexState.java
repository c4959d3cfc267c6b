// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.platform.ObjectSizes;
import org.crdt4j.replica.inspect.HeapSize;

/**
 * An index of one version of a table. Immutable. Any state leads to that of any other version, earlier or later, by the documents in which
 * the two differ. So a state is only ever a cache, and no result depends on which one a thread has started from.
 */
public final class IndexState<I, K, R> {

    /* These are upper bounds. A document has its version, its place in two trees, and its entry. */
    private static final long HEAP_OF_A_DOCUMENT = ObjectSizes.scaled(200);
    private static final long HEAP_OF_A_KEY = ObjectSizes.scaled(240);
    private static final long HEAP_OF_A_PLACE = ObjectSizes.scaled(16);
    private static final int SAMPLES = 16;

    /** The version of the table. */
    final SortedTree<String, RecordVersion> documents;

    /** The records that have a key or are unreadable. */
    final SortedTree<String, IndexEntry<I, R>> byName;

    /** The records of each key, by the hash code of the key. Keys need no order, and a tree shares what has not changed. */
    final SortedTree<Integer, Map<K, Group<I, K, R>>> byHash;

    private final IndexEntries<I, R> unreadable;

    /**
     * The records of a key.
     *
     * @param alone a list of only that key, which most entries share
     */
    record Group<I, K, R>(List<K> alone, IndexEntries<I, R> entries) {}

    IndexState(
            SortedTree<String, RecordVersion> documents,
            SortedTree<String, IndexEntry<I, R>> byName,
            SortedTree<Integer, Map<K, Group<I, K, R>>> byHash,
            IndexEntries<I, R> unreadable) {
        this.documents = documents;
        this.byName = byName;
        this.byHash = byHash;
        this.unreadable = unreadable;
    }

    static <I, K, R> IndexState<I, K, R> empty() {
        return new IndexState<>(SortedTree.empty(), SortedTree.empty(), SortedTree.empty(), IndexEntries.none());
    }

    public IndexEntries<I, R> entriesOf(K key) {
        Group<I, K, R> group = groupsOf(key.hashCode()).get(key);
        return group == null ? IndexEntries.none() : group.entries;
    }

    /** Returns the records that are under no key because something has thrown, in the order of their IDs. */
    public IndexEntries<I, R> unreadable() {
        return unreadable;
    }

    /** Passes on each key that has records. */
    public void forEach(BiConsumer<K, IndexEntries<I, R>> action) {
        byHash.forEach((_, groups) -> groups.forEach((key, group) -> action.accept(key, group.entries)));
    }

    Map<K, Group<I, K, R>> groupsOf(int hash) {
        return Objects.requireNonNullElse(byHash.get(hash), Map.of());
    }

    /** Returns the keys that may have other records in another state. */
    Set<K> changedKeys(IndexState<I, K, R> other) {
        Set<K> keys = new HashSet<>();
        byHash.forEachDifference(other.byHash, (_, mine, theirs) -> {
            keys.addAll(mine == null ? Set.of() : mine.keySet());
            keys.addAll(theirs == null ? Set.of() : theirs.keySet());
        });
        return keys;
    }

    /** Returns the index of another version. This runs the code of the application. */
    @SuppressWarnings("ReferenceEquality") // the trees are persistent
    IndexState<I, K, R> of(
            SortedTree<String, RecordVersion> version, IndexDefinition<I, K, R> definition, RecentReaders readers) {
        if (version == documents) {
            return this;
        }
        IndexEdit<I, K, R> edit = new IndexEdit<>(this, definition, readers);
        documents.forEachDifference(version, edit::replace);
        if (edit.isMisled()) {
            definition.noteChangedOrder();
            return IndexState.<I, K, R>empty().of(version, definition, readers);
        }
        return edit.finish(version);
    }

    /** Estimates the heap of this state beside the replica's data, from a few of its records. A host then decides whether to measure it. */
    long estimateHeap() {
        int samples = Math.min(SAMPLES, byName.size());
        long sampled = 0;
        for (int sample = 0; sample < samples; sample++) {
            IndexEntry<I, R> entry = byName.valueAt((int) ((long) sample * byName.size() / samples));
            R record = entry.record();
            sampled += HEAP_OF_A_PLACE * entry.keys().size() + (record == null ? 0 : HeapSize.ofValue(record));
        }
        return HEAP_OF_A_DOCUMENT * documents.size()
                + HEAP_OF_A_KEY * byHash.size()
                + (samples == 0 ? 0 : sampled * byName.size() / samples);
    }
}
