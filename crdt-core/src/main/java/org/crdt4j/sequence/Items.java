// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.crdt.ListChange;
import org.jspecify.annotations.Nullable;

/**
 * The items of a {@link MovableList} in their order.
 *
 * @param <E> the values
 */
final class Items<E> {

    /** An item with its key, position and value, ordered by position. */
    record Entry<E>(String key, Position place, E value) implements Comparable<Entry<E>> {

        /* two items have the same position only if a faulty replica has sent them */
        @Override
        public int compareTo(Entry<E> other) {
            int byPlace = place.compareTo(other.place);
            return byPlace != 0 ? byPlace : key.compareTo(other.key);
        }
    }

    private final List<Entry<E>> entries;

    private Items(List<Entry<E>> entries) {
        this.entries = entries;
    }

    static <E> Items<E> of(DotMap<String, DotFun<Item<E>>> store) {
        List<Entry<E>> entries = new ArrayList<>(store.size());
        store.forEach((key, writes) -> {
            Entry<E> entry = entry(key, writes);
            if (entry != null) {
                entries.add(entry);
            }
        });
        entries.sort(Comparator.naturalOrder());
        return new Items<>(entries);
    }

    private static <E> @Nullable Entry<E> entry(String key, @Nullable DotFun<Item<E>> writes) {
        Item<E> item = Item.ofAny(writes);
        return item == null
                ? null
                : new Entry<>(
                        key,
                        Objects.requireNonNull(item.place().value()),
                        Objects.requireNonNull(item.value().value()));
    }

    Items<E> copy() {
        return new Items<>(new ArrayList<>(entries));
    }

    int size() {
        return entries.size();
    }

    Entry<E> get(int index) {
        return entries.get(index);
    }

    /** Returns the index of an item, or a negative number if it is absent. */
    int indexOf(String key, DotMap<String, DotFun<Item<E>>> store) {
        Entry<E> entry = entry(key, store.get(key));
        return entry == null ? -1 : Collections.binarySearch(entries, entry);
    }

    List<E> values() {
        return entries.stream().map(Entry::value).toList();
    }

    /** Updates an item, and returns the resulting change of the list, or null if there is none. */
    @Nullable
    ListChange<E> put(String key, @Nullable DotFun<Item<E>> before, @Nullable DotFun<Item<E>> after) {
        Entry<E> old = entry(key, before);
        Entry<E> now = entry(key, after);
        if (Objects.equals(old, now)) {
            return null;
        }
        int from = old == null ? -1 : Collections.binarySearch(entries, old);
        if (old != null) {
            entries.remove(from);
        }
        int to = now == null ? -1 : -1 - Collections.binarySearch(entries, now);
        if (now != null) {
            entries.add(to, now);
        }
        return new ListChange<>(splices(from, to, now == null ? List.of() : List.of(now.value)));
    }

    /* returns the splices, from left to right, for an item that is removed, inserted or both */
    private static <E> List<ListChange.Splice<E>> splices(int from, int to, List<E> value) {
        if (from < 0 || to < 0 || from == to) {
            return List.of(new ListChange.Splice<>(Math.max(from, to), from < 0 ? 0 : 1, value));
        }
        ListChange.Splice<E> insert = new ListChange.Splice<>(to, 0, value);
        return from < to
                ? List.of(new ListChange.Splice<>(from, 1, List.of()), insert)
                : List.of(insert, new ListChange.Splice<>(from + 1, 1, List.of()));
    }

    /**
     * Returns the change from these items to later ones, or null if there is none. One pass is enough, since positions never change their
     * order.
     */
    @Nullable
    ListChange<E> changeTo(Items<E> later) {
        List<ListChange.Splice<E>> splices = new ArrayList<>();
        int mine = 0;
        int index = 0;
        while (mine < entries.size() || index < later.entries.size()) {
            int start = index;
            int removed = 0;
            int order = compare(mine, later, index);
            while (order != 0) {
                removed += order < 0 ? 1 : 0;
                mine += order < 0 ? 1 : 0;
                index += order > 0 ? 1 : 0;
                order = compare(mine, later, index);
            }
            if (removed > 0 || index > start) {
                List<E> inserted = later.entries.subList(start, index).stream()
                        .map(Entry::value)
                        .toList();
                splices.add(new ListChange.Splice<>(start, removed, inserted));
            }
            mine++;
            index++;
        }
        return splices.isEmpty() ? null : new ListChange<>(splices);
    }

    /* 0 if both entries are equal or both lists are exhausted; an item with a new value counts as removed and inserted */
    private int compare(int mine, Items<E> later, int index) {
        if (mine >= entries.size() || index >= later.entries.size()) {
            return mine < entries.size() ? -1 : index < later.entries.size() ? 1 : 0;
        }
        Entry<E> one = entries.get(mine);
        Entry<E> other = later.entries.get(index);
        int order = one.compareTo(other);
        return order != 0 || one.value.equals(other.value) ? order : -1;
    }
}
