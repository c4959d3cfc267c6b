// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** An immutable map in the order of a tree, which shares its unchanged entries with other versions of that tree. Thread-safe. */
@SuppressWarnings({"serial", "ReferenceEquality"}) // a LinkedHashMap is written in its place
public final class SharedMap extends AbstractMap<Object, Object> implements Serializable {

    /* A hash table is made once the searches in the tree have cost about as much. */
    private static final int ENTRIES_PER_SEARCH = 32;

    /* An entry that finds no place within so many slots is left to the tree, so equal hash codes cannot make the table slow. */
    private static final int MAX_PROBES = 24;

    /** Relates the keys of a map to those of its tree. */
    public interface SortKeys {

        /** Returns the key in the tree for a key of the map, or null for an object that cannot be one. */
        @Nullable
        Object sortKeyOf(Object key);
    }

    private final SortedTree<Object, Entry<Object, Object>> tree;
    private final SortKeys sortKeys;

    private volatile @Nullable Entry<Object, Object> @Nullable [] table;

    /* Any thread may count. */
    private int searches;

    private SharedMap(SortedTree<Object, Entry<Object, Object>> tree, SortKeys sortKeys) {
        this.tree = tree;
        this.sortKeys = sortKeys;
    }

    /** Returns a map of the values of a tree, which are immutable entries. */
    public static Map<Object, Object> of(SortedTree<Object, Entry<Object, Object>> tree, SortKeys sortKeys) {
        return new ReadOnlyMap<>(new SharedMap(tree, sortKeys));
    }

    /** Returns the shared map that a map shows, or null if it is another one. */
    static @Nullable SharedMap in(Map<?, ?> map) {
        return map instanceof ReadOnlyMap<?, ?> view && view.content() instanceof SharedMap shared ? shared : null;
    }

    /** Returns whether another map has the same class of keys, so that the two trees can be compared. */
    boolean isComparableWith(SharedMap other) {
        return sortKeys == other.sortKeys;
    }

    /** Returns whether both maps have the same keys and matching values. The entries that they share are skipped. */
    boolean matches(SharedMap other, BiPredicate<Object, Object> values) {
        boolean[] isSame = {true};
        tree.forEachDifference(
                other.tree,
                (_, mine, theirs) -> isSame[0] =
                        isSame[0] && mine != null && theirs != null && values.test(mine.getValue(), theirs.getValue()));
        return isSame[0];
    }

    @Override
    public int size() {
        return tree.size();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        if (key == null) {
            return null;
        }
        if (table == null && ++searches <= size() / ENTRIES_PER_SEARCH) {
            Object sortKey = sortKeys.sortKeyOf(key);
            Object value = search(key, sortKey);
            if (value != null || sortKey == key) { // a class of the application may equal a key that sorts elsewhere
                return value;
            }
        }
        @Nullable Entry<Object, Object>[] slots = table();
        for (int probe = 0, start = startOf(key, slots); probe < MAX_PROBES; probe++) {
            Entry<Object, Object> entry = slots[(start + probe) & (slots.length - 1)];
            if (entry == null) {
                return null;
            } else if (entry.getKey() == key || key.equals(entry.getKey())) {
                return entry.getValue();
            }
        }
        return search(key, sortKeys.sortKeyOf(key));
    }

    private @Nullable Object search(Object key, @Nullable Object sortKey) {
        Entry<Object, Object> entry = sortKey == null ? null : tree.get(sortKey);
        return entry != null && key.equals(entry.getKey()) ? entry.getValue() : null;
    }

    @SuppressWarnings("unchecked") // it gets only the entries of the tree
    private @Nullable Entry<Object, Object>[] table() {
        @Nullable Entry<Object, Object>[] known = table;
        if (known != null) {
            return known;
        }
        @Nullable
        Entry<Object, Object>[] slots =
                (Entry<Object, Object>[]) new Entry<?, ?>[4 * Integer.highestOneBit(size() | 1)];
        tree.forEach((_, entry) -> {
            for (int probe = 0, start = startOf(entry.getKey(), slots); probe < MAX_PROBES; probe++) {
                int slot = (start + probe) & (slots.length - 1);
                if (slots[slot] == null) {
                    slots[slot] = entry;
                    return;
                }
            }
        });
        table = slots;
        return slots;
    }

    private static int startOf(Object key, @Nullable Object[] slots) {
        return (key.hashCode() * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(slots.length - 1);
    }

    @Override
    public void forEach(BiConsumer<? super Object, ? super Object> action) {
        tree.forEach((_, entry) -> action.accept(entry.getKey(), entry.getValue()));
    }

    @Override
    public Set<Entry<Object, Object>> entrySet() {
        return new LiveSet<>(tree::values, tree::size, this::hasEntry);
    }

    private boolean hasEntry(@Nullable Object object) {
        return object instanceof Entry<?, ?> entry
                && entry.getValue() != null
                && entry.getValue().equals(get(entry.getKey()));
    }

    private Object writeReplace() {
        return new LinkedHashMap<>(this);
    }
}
