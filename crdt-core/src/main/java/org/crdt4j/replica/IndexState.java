// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/**
 * An index of one version of a table. Immutable. Any state leads to that of any other version, earlier or later, by the documents in which
 * the two differ. So a state is only ever a cache, and no result depends on which one a thread has started from.
 *
 * @param documents the version of the table
 * @param byName the records that have a key or are unreadable
 * @param byHash the records of each key, by the hash code of the key
 * @param none the records of a key that has none
 */
record IndexState<I, K, R>(
        SortedTree<String, RecordVersion> documents,
        SortedTree<String, Entry<I, R>> byName,
        SortedTree<Integer, Map<K, Group<I, K, R>>> byHash,
        SortedTree<Entry<I, R>, Entry<I, R>> unreadable,
        SortedTree<Entry<I, R>, Entry<I, R>> none,
        Comparator<Entry<I, R>> order) {

    /**
     * A record in an index. It is removed by the keys that it had, so a function that gives others the next time cannot leave it behind.
     *
     * @param record null unless the order needs it
     * @param keys empty if it is unreadable
     */
    record Entry<I, R>(
            I id, RecordVersion version, @Nullable R record, List<?> keys) {}

    /** The records of a key. Most entries share the list of only that key. */
    record Group<I, K, R>(List<K> alone, SortedTree<Entry<I, R>, Entry<I, R>> entries) {}

    /* A state must not keep its definition reachable, to which a comparator of the application could lead. */
    @SuppressWarnings("unchecked") // IDs without an order of their own are comparable
    static <I, K, R> IndexState<I, K, R> empty(IndexDefinition<I, K, R> definition) {
        Comparator<Object> ofIds = Objects.requireNonNullElse(
                definition.ids.order(), (one, other) -> ((Comparable<Object>) one).compareTo(other));
        Comparator<Entry<I, R>> byId = (one, other) -> ofIds.compare(one.id, other.id);
        WeakReference<Comparator<? super R>> ofRecords = new WeakReference<>(definition.order);
        Comparator<Entry<I, R>> byRecord =
                (one, other) -> Objects.requireNonNull(ofRecords.get()).compare(one.record, other.record);
        Comparator<Entry<I, R>> order = definition.order == null ? byId : byRecord.thenComparing(byId);
        return new IndexState<>(
                SortedTree.empty(),
                SortedTree.empty(),
                SortedTree.empty(),
                SortedTree.empty(byId),
                SortedTree.empty(order),
                order);
    }

    SortedTree<Entry<I, R>, Entry<I, R>> entriesOf(K key) {
        Group<I, K, R> group = groupsOf(key.hashCode()).get(key);
        return group == null ? none : group.entries;
    }

    private Map<K, Group<I, K, R>> groupsOf(int hash) {
        return Objects.requireNonNullElse(byHash.get(hash), Map.of());
    }

    void forEach(BiConsumer<K, SortedTree<Entry<I, R>, Entry<I, R>>> action) {
        byHash.forEach((_, groups) -> groups.forEach((key, group) -> action.accept(key, group.entries)));
    }

    /** Passes on the keys that may have other records in another state, some of them twice. */
    void forEachChangedKey(IndexState<I, K, R> other, Consumer<K> action) {
        byHash.forEachDifference(other.byHash, (_, mine, theirs) -> {
            Objects.requireNonNullElse(mine, Map.<K, Object>of()).keySet().forEach(action);
            Objects.requireNonNullElse(theirs, Map.<K, Object>of()).keySet().forEach(action);
        });
    }

    /** Returns the index of another version. This runs the code of the application. */
    @SuppressWarnings("ReferenceEquality") // the trees are persistent
    IndexState<I, K, R> of(SortedTree<String, RecordVersion> version, IndexDefinition<I, K, R> definition) {
        if (version == documents) {
            return this;
        }
        Edit<I, K, R> edit = new Edit<>(this, definition);
        documents.forEachDifference(version, (name, _, now) -> edit.replace(name, now));
        if (edit.isMisled) {
            definition.noteChangedOrder();
            return empty(definition).of(version, definition);
        }
        return edit.finish(version);
    }

    /* The changes of one key. */
    private static final class GroupEdit<I, K, R> {
        final List<K> alone;
        final List<Entry<I, R>> added = new ArrayList<>(1);
        SortedTree<Entry<I, R>, Entry<I, R>> entries;

        GroupEdit(Group<I, K, R> group) {
            alone = group.alone;
            entries = group.entries;
        }
    }

    private static final class Edit<I, K, R> {
        private final IndexState<I, K, R> from;
        private final IndexDefinition<I, K, R> definition;
        private final Map<K, GroupEdit<I, K, R>> groups = new HashMap<>();
        private final List<Map.Entry<String, Entry<I, R>>> named = new ArrayList<>();
        private boolean isMisled;
        private SortedTree<String, Entry<I, R>> byName;
        private SortedTree<Entry<I, R>, Entry<I, R>> unreadable;

        Edit(IndexState<I, K, R> from, IndexDefinition<I, K, R> definition) {
            this.from = from;
            this.definition = definition;
            byName = from.byName;
            unreadable = from.unreadable;
        }

        @SuppressWarnings("unchecked") // an entry has keys of its index
        void replace(String name, @Nullable RecordVersion version) {
            Entry<I, R> before = from.byName.get(name);
            if (before != null) {
                unreadable = unreadable.without(before);
                before.keys.forEach(key -> remove(before, group((K) key)));
            }
            I id = version == null
                    ? null
                    : before != null ? before.id : definition.idOf(name).orElse(null);
            Entry<I, R> after = version == null || id == null ? null : entryOf(name, id, version);
            if (after == null) {
                byName = before == null ? byName : byName.without(name);
                return;
            }
            named.add(Map.entry(name, after));
            unreadable = after.keys.isEmpty() ? unreadable.with(after, after) : unreadable;
            after.keys.forEach(key -> group((K) key).added.add(after));
        }

        private @Nullable Entry<I, R> entryOf(String name, I id, RecordVersion version) {
            try {
                Comparator<? super R> order = definition.order;
                R record = order == null ? null : version.find(definition.type).orElse(null);
                List<K> keys = new ArrayList<>(definition.keys.apply(version));
                keys.removeIf(Objects::isNull);
                if (keys.isEmpty()) {
                    return null;
                } else if (order != null) {
                    int _ = order.compare(record, record); // a record that it cannot place must not fail the others
                }
                List<K> shared = keys.size() == 1
                        ? group(keys.get(0)).alone
                        : new LinkedHashSet<>(keys)
                                .stream().map(key -> group(key).alone.get(0)).toList();
                return new Entry<>(id, version, record, shared);
            } catch (Exception failure) { // other JVM languages also throw undeclared checked exceptions
                definition.noteFailure(name, failure);
                return new Entry<>(id, version, null, List.of());
            }
        }

        private GroupEdit<I, K, R> group(K key) {
            return groups.computeIfAbsent(key, _ -> {
                Group<I, K, R> known = from.groupsOf(key.hashCode()).get(key);
                return new GroupEdit<>(known != null ? known : new Group<>(List.of(key), from.none));
            });
        }

        /* An order that has changed with the time misleads the search. */
        private void remove(Entry<I, R> entry, GroupEdit<I, K, R> group) {
            SortedTree<Entry<I, R>, Entry<I, R>> rest = group.entries.without(entry);
            isMisled |= rest.size() == group.entries.size();
            group.entries = rest;
        }

        IndexState<I, K, R> finish(SortedTree<String, RecordVersion> version) {
            if (byName.isEmpty()) {
                byName = SortedTree.ofSorted(Comparator.naturalOrder(), named, Map.Entry::getKey, Map.Entry::getValue);
            } else {
                named.forEach(each -> byName = byName.with(each.getKey(), each.getValue()));
            }
            Map<Integer, Map<K, Group<I, K, R>>> changed = new HashMap<>();
            groups.forEach((key, edit) -> {
                var same = changed.computeIfAbsent(key.hashCode(), hash -> new HashMap<>(from.groupsOf(hash)));
                SortedTree<Entry<I, R>, Entry<I, R>> entries = withAdded(edit);
                if (entries.isEmpty()) {
                    same.remove(key);
                } else {
                    same.put(edit.alone.get(0), new Group<>(edit.alone, entries));
                }
            });
            SortedTree<Integer, Map<K, Group<I, K, R>>> byHash = from.byHash;
            for (var each : changed.entrySet()) {
                Map<K, Group<I, K, R>> same = each.getValue();
                byHash = same.isEmpty()
                        ? byHash.without(each.getKey())
                        : byHash.with(each.getKey(), same.size() == 1 ? Map.copyOf(same) : same);
            }
            return new IndexState<>(version, byName, byHash, unreadable, from.none, from.order);
        }

        private SortedTree<Entry<I, R>, Entry<I, R>> withAdded(GroupEdit<I, K, R> edit) {
            SortedTree<Entry<I, R>, Entry<I, R>> entries = edit.entries;
            if (entries.isEmpty()) {
                edit.added.sort(from.order);
                return SortedTree.ofSorted(from.order, edit.added, Function.identity(), Function.identity());
            }
            for (Entry<I, R> entry : edit.added) {
                entries = entries.with(entry, entry);
            }
            return entries;
        }
    }
}
