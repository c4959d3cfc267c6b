// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.replica.index.IndexDefinition.Placement;
import org.crdt4j.replica.index.IndexState.Group;
import org.jspecify.annotations.Nullable;

/** Makes the next state of an index from the documents that have changed. It runs code of the application. Not thread-safe. */
final class IndexEdit<I, K, R> {

    private final IndexState<I, K, R> from;
    private final IndexDefinition<I, K, R> definition;
    private final RecentReaders readers;
    private final Comparator<IndexEntry<I, R>> order;
    private final Map<K, GroupEdit> groups = new HashMap<>();
    private final GroupEdit unreadable;

    /* the new entries, in the order of their names */
    private final List<Map.Entry<String, IndexEntry<I, R>>> added = new ArrayList<>();
    private SortedTree<String, IndexEntry<I, R>> byName;
    private boolean isMisled;

    @SuppressWarnings("unchecked") // IDs without an order of their own are comparable
    IndexEdit(IndexState<I, K, R> from, IndexDefinition<I, K, R> definition, RecentReaders readers) {
        this.from = from;
        this.definition = definition;
        this.readers = readers;
        Comparator<Object> ofIds = Objects.requireNonNullElse(
                definition.ids.order(), (one, other) -> ((Comparable<Object>) one).compareTo(other));
        Comparator<IndexEntry<I, R>> byId = (one, other) -> ofIds.compare(one.id(), other.id());
        Comparator<? super R> ofRecords = definition.order();
        Function<IndexEntry<I, R>, R> recordOf = entry -> Objects.requireNonNull(entry.record());
        order = ofRecords == null
                ? byId
                : Comparator.comparing(recordOf, ofRecords).thenComparing(byId);
        unreadable = new GroupEdit(List.of(), from.unreadable(), byId);
        byName = from.byName;
    }

    /** Replaces the version of a document, which is null where it is absent. The names have to ascend. */
    @SuppressWarnings("unchecked") // an entry has keys of its index
    void replace(String name, @Nullable RecordVersion earlier, @Nullable RecordVersion version) {
        IndexEntry<I, R> before = earlier == null ? null : from.byName.get(name);
        if (before != null && before.keys().isEmpty()) {
            unreadable.remove(before);
        } else if (before != null) {
            before.keys().forEach(key -> group((K) key).remove(before));
        }
        if (version == null) {
            readers.forget(name, definition.type);
        }
        I id = before != null ? before.id() : definition.idOf(name).orElse(null);
        IndexEntry<I, R> after = version == null || id == null ? null : entryOf(name, id, version, earlier != null);
        if (after == null) {
            byName = before == null ? byName : byName.without(name);
            return;
        }
        added.add(Map.entry(name, after));
        if (after.keys().isEmpty()) {
            unreadable.added.add(after);
        }
        after.keys().forEach(key -> group((K) key).added.add(after));
    }

    /** Whether an entry was not where the order has led, because that order has changed. The edit is then useless. */
    boolean isMisled() {
        return isMisled;
    }

    /* Returns null for a document without a key. */
    private @Nullable IndexEntry<I, R> entryOf(String name, I id, RecordVersion version, boolean hasChanged) {
        try {
            Placement<K, R> place = definition.place(name, version, hasChanged ? readers : null);
            List<K> keys = new ArrayList<>(place.keys().size());
            for (K key : place.keys()) {
                if (key != null) {
                    keys.add(key);
                }
            }
            if (keys.isEmpty()) {
                return null;
            }
            IndexEntry<I, R> entry = new IndexEntry<>(id, version, place.record(), shared(keys));
            int unused = order.compare(entry, entry); // a record that the order refuses must not fail the others
            return entry;
        } catch (Exception failure) { // other JVM languages also throw undeclared checked exceptions
            definition.noteFailure(name, failure);
            return new IndexEntry<>(id, version, null, List.of());
        }
    }

    /* All entries of a key refer to one instance of it. */
    private List<K> shared(List<K> keys) {
        return keys.size() == 1
                ? group(keys.get(0)).alone
                : new LinkedHashSet<>(keys)
                        .stream().map(key -> group(key).alone.get(0)).toList();
    }

    private GroupEdit group(K key) {
        GroupEdit edit = groups.get(key);
        if (edit == null) {
            Group<I, K, R> known = from.groupsOf(key.hashCode()).get(key);
            edit = known == null
                    ? new GroupEdit(List.of(key), IndexEntries.none(), order)
                    : new GroupEdit(known.alone(), known.entries(), order);
            groups.put(key, edit);
        }
        return edit;
    }

    IndexState<I, K, R> finish(SortedTree<String, RecordVersion> version) {
        if (byName.isEmpty()) {
            byName = SortedTree.ofSorted(Comparator.naturalOrder(), added, Map.Entry::getKey, Map.Entry::getValue);
        } else {
            added.forEach(each -> byName = byName.with(each.getKey(), each.getValue()));
        }
        Map<Integer, Map<K, Group<I, K, R>>> changed = new HashMap<>();
        groups.forEach((key, edit) -> {
            Map<K, Group<I, K, R>> colliding =
                    changed.computeIfAbsent(key.hashCode(), hash -> new HashMap<>(from.groupsOf(hash)));
            IndexEntries<I, R> entries = edit.finish();
            if (entries.size() == 0) {
                colliding.remove(key);
            } else {
                colliding.put(edit.alone.get(0), new Group<>(edit.alone, entries));
            }
        });
        SortedTree<Integer, Map<K, Group<I, K, R>>> byHash = from.byHash;
        for (Map.Entry<Integer, Map<K, Group<I, K, R>>> each : changed.entrySet()) {
            Map<K, Group<I, K, R>> colliding = each.getValue();
            byHash = colliding.isEmpty()
                    ? byHash.without(each.getKey())
                    : byHash.with(each.getKey(), colliding.size() == 1 ? Map.copyOf(colliding) : colliding);
        }
        return new IndexState<>(version, byName, byHash, unreadable.finish());
    }

    /* The changes of one key. */
    private final class GroupEdit {
        final List<K> alone;
        final List<IndexEntry<I, R>> added = new ArrayList<>(1);
        private final Comparator<IndexEntry<I, R>> order;
        private IndexEntries<I, R> entries;

        GroupEdit(List<K> alone, IndexEntries<I, R> entries, Comparator<IndexEntry<I, R>> order) {
            this.alone = alone;
            this.entries = entries;
            this.order = order;
        }

        @SuppressWarnings("ReferenceEquality") // it looks for this very entry
        void remove(IndexEntry<I, R> entry) {
            int position = positionOf(entry);
            if (position < entries.size() && entries.at(position) == entry) {
                entries = entries.without(position);
            } else {
                isMisled = true;
            }
        }

        IndexEntries<I, R> finish() {
            if (entries.size() == 0 && !added.isEmpty()) {
                added.sort(order);
                return IndexEntries.of(added);
            }
            for (IndexEntry<I, R> entry : added) {
                entries = entries.with(positionOf(entry), entry);
            }
            return entries;
        }

        /* Returns the number of entries that precede one. */
        private int positionOf(IndexEntry<I, R> entry) {
            int low = 0;
            int high = entries.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (order.compare(entries.at(middle), entry) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
