// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.jspecify.annotations.Nullable;

/**
 * An order of unique keys, stored in a {@link MovableList}. Each key is both the value and the identity of its item. So a key is found in
 * O(log n), and replicas that add the same key get one item.
 *
 * <p>When version 0.3.0 restores an earlier version of the list, it adds copies that have an identity of their own. Such a copy counts
 * unless the proper item exists too, and it is replaced by the proper item when the order is changed.
 */
@InternalApi
public final class KeyOrder {

    private final MovableList<Object> list;

    /** Creates a view of a list. */
    public KeyOrder(MovableList<Object> list) {
        this.list = list;
    }

    /** Returns the keys in their order, each of them once. */
    public Set<String> keys() {
        List<Object> values = list.value();
        Set<String> keys = new LinkedHashSet<>();
        values.forEach(value -> keys.add(value.toString()));
        if (keys.size() < values.size()) {
            keys.clear();
            for (int index = 0; index < values.size(); index++) {
                String key = values.get(index).toString();
                int proper = list.indexOfKey(key);
                if (proper < 0 || proper == index) {
                    keys.add(key);
                }
            }
        }
        return keys;
    }

    /** Returns whether the list has the proper item of a key. */
    public boolean contains(String key) {
        return list.indexOfKey(key) >= 0;
    }

    /** Adds a key at the end, or moves it there. */
    public void putLast(String key) {
        put(list.size(), key);
    }

    /** Moves a key before another one. Both are expected in the list; otherwise the search takes O(n). */
    public void moveBefore(String key, String next) {
        expect(key);
        expect(next);
        int place = list.indexOfKey(next);
        put(place < 0 ? list.size() : place, key);
    }

    /** Moves a key to the end. It is expected in the list; otherwise the search takes O(n). */
    public void moveToEnd(String key) {
        expect(key);
        putLast(key);
    }

    /** Removes a key. It is expected in the list; otherwise the search takes O(n). */
    public void remove(String key) {
        expect(key);
        drop(key);
    }

    /**
     * Applies the changes that were made in a copy of the order, with as few moves as possible. Changes that have arrived since the copy was
     * made stay. The keys that the copy has lost are left to {@link #drop}.
     *
     * @param before the keys of the copy as it was read
     * @param after the keys of the changed copy, without those that have been removed since
     */
    public void edit(List<String> before, List<String> after) {
        replaceCopies();
        Set<String> known = new HashSet<>(before);
        known.addAll(after);
        List<String> unmoved = new ArrayList<>(inOrderOf(before, after));
        unmoved.removeIf(key -> !contains(key));
        Set<String> staying = new HashSet<>(unmoved);
        /* a key that another user has moved away does not take the following ones with it */
        Set<String> anchors = new HashSet<>(inOrderOf(list.value(), unmoved));
        String last = null;
        for (String key : after) {
            if (!staying.contains(key)) {
                put(placeAfter(last, known::contains), key);
                last = key;
            } else if (anchors.contains(key)) {
                last = key;
            }
        }
    }

    /**
     * Like {@link #edit}, for a copy that has all its keys in their present order. It asks only for the keys that are new or moved and for
     * their predecessors.
     *
     * @param sources for each key of the changed copy, its index in the copy as it was read, or a negative number if it is new
     * @param keys gives the key at an index of the changed copy
     * @param isKnown tells whether one of the two copies has a key
     */
    public void arrange(int[] sources, IntFunction<String> keys, Predicate<String> isKnown) {
        BitSet staying = IncreasingSubsequence.longestIn(sources);
        for (int index = staying.nextClearBit(0); index < sources.length; index = staying.nextClearBit(index + 1)) {
            put(placeAfter(index == 0 ? null : keys.apply(index - 1), isKnown), keys.apply(index));
        }
    }

    DotMap<String, DotFun<Item<Object>>> snapshot() {
        return list.frozenItems();
    }

    /* returns as many of the keys as possible that are in the same order in another list */
    private static List<String> inOrderOf(List<?> other, List<String> keys) {
        Map<Object, Integer> indexes = new HashMap<>();
        for (int index = 0; index < other.size(); index++) {
            indexes.put(other.get(index), index);
        }
        int[] places =
                keys.stream().mapToInt(key -> indexes.getOrDefault(key, -1)).toArray();
        return IncreasingSubsequence.longestIn(places).stream()
                .mapToObj(keys::get)
                .toList();
    }

    /* Keys that the copy lacks are older, so they come first, except at the beginning. */
    private int placeAfter(@Nullable String last, Predicate<String> isKnown) {
        if (last == null) {
            return 0;
        }
        int place = list.indexOfKey(last) + 1;
        while (place < list.size() && !isKnown.test(list.items().key(place))) {
            place++;
        }
        return place;
    }

    /* puts a key before the item that has an index now */
    private void put(int place, String key) {
        int index = list.indexOfKey(key);
        if (index < 0) {
            list.insert(place, key, key);
        } else if (index == place || index == place - 1) {
            /* The key may be left over from a removed item. Without a write, a concurrent removal of that item would take the new one's key. */
            list.set(index, key);
        } else {
            list.move(index, index < place ? place - 1 : place);
        }
    }

    /** Removes the proper item of a key, if there is one. */
    public void drop(String key) {
        int index = list.indexOfKey(key);
        if (index >= 0) {
            list.remove(index);
        }
    }

    private void expect(String key) {
        if (list.indexOfKey(key) < 0) {
            replaceCopies();
        }
    }

    private void replaceCopies() {
        Items<Object> items = list.items();
        List<Object> values = items.values();
        List<Integer> copies = new ArrayList<>();
        for (int index = 0; index < values.size(); index++) {
            if (!items.key(index).equals(values.get(index))) {
                copies.add(index);
            }
        }
        for (int copy : copies) {
            String key = values.get(copy).toString();
            int index = list.indexOfKey(items.key(copy));
            list.remove(index);
            if (list.indexOfKey(key) < 0) {
                list.insert(index, key, key);
            }
        }
    }
}
