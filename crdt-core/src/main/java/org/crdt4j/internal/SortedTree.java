// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map whose versions share most of their nodes (a persistent B+ tree). Entries can be found by key and by rank, which
 * is their index in the order of the keys. Reads and writes take O(log n). Keys and values are never null.
 */
public final class SortedTree<K, V> implements Iterable<Map.Entry<K, V>> {

    private static final int WIDEST = 32;
    private static final int NARROWEST = WIDEST / 4;
    private static final Node NO_ENTRIES = new Node(new Object[0], new Object[0], 0);

    private final Comparator<? super K> order;
    private final Node root;

    /** Receives a key in which two trees differ. */
    @FunctionalInterface
    public interface DifferenceConsumer<K, V> {

        /** Receives a key with its value in each tree, null where it is absent. */
        void accept(K key, @Nullable V mine, @Nullable V theirs);
    }

    private SortedTree(Comparator<? super K> order, Node root) {
        this.order = order;
        this.root = root;
    }

    /** {@return an empty tree whose keys are in their natural order} */
    public static <K extends Comparable<? super K>, V> SortedTree<K, V> empty() {
        return empty(Comparator.<K>naturalOrder());
    }

    /** {@return an empty tree whose keys are in the given order} */
    public static <K, V> SortedTree<K, V> empty(Comparator<? super K> order) {
        return new SortedTree<>(order, NO_ENTRIES);
    }

    /** {@return an empty tree whose order only the caller knows} Its entries can be read and written only by rank. */
    public static <K, V> SortedTree<K, V> byRankOnly() {
        return empty((one, other) -> {
            throw new UnsupportedOperationException("this tree cannot compare " + one + " with " + other);
        });
    }

    /**
     * {@return a tree with one entry for each element of a list} Takes O(n).
     *
     * @throws IllegalArgumentException if the keys are not strictly ascending
     */
    public static <T, K, V> SortedTree<K, V> ofSorted(
            Comparator<? super K> order,
            List<T> elements,
            Function<? super T, ? extends K> key,
            Function<? super T, ? extends V> value) {
        Object[] keys = new Object[elements.size()];
        Object[] slots = new Object[keys.length];
        K previous = null;
        int count = 0;
        for (T element : elements) {
            K next = key.apply(element);
            if (previous != null && order.compare(previous, next) >= 0) {
                throw new IllegalArgumentException("the keys do not ascend: " + previous + ", " + next);
            }
            previous = next;
            keys[count] = next;
            slots[count++] = Objects.requireNonNull(value.apply(element));
        }
        return new SortedTree<>(order, new Node(keys, slots, 0).asRoot());
    }

    /** {@return the number of entries} */
    public int size() {
        return root.size;
    }

    /** {@return whether there is no entry} */
    public boolean isEmpty() {
        return root.size == 0;
    }

    /** {@return the value of a key, or null if it is absent} */
    public @Nullable V get(K key) {
        Node node = root;
        while (node.height > 0) {
            node = node.child(childFor(node, key));
        }
        int index = search(node, key);
        return index < 0 ? null : cast(node.slots[index]);
    }

    /** {@return the rank of a key; if it is absent, -1 minus the rank that it would get} */
    public int indexOf(K key) {
        Node node = root;
        int before = 0;
        while (node.height > 0) {
            int child = childFor(node, key);
            before += node.start(child);
            node = node.child(child);
        }
        int index = search(node, key);
        return index < 0 ? index - before : index + before;
    }

    /** {@return the number of keys that are less than a key} */
    public int rank(K key) {
        int index = indexOf(key);
        return index < 0 ? -1 - index : index;
    }

    /** {@return the key at a rank} */
    public K keyAt(int rank) {
        return cast(at(rank, true));
    }

    /** {@return the value at a rank} */
    public V valueAt(int rank) {
        return cast(at(rank, false));
    }

    private Object at(int rank, boolean isKey) {
        int index = Objects.checkIndex(rank, root.size);
        Node node = root;
        while (node.height > 0) {
            int child = node.childAt(index);
            index -= node.start(child);
            node = node.child(child);
        }
        return isKey ? node.keys[index] : node.slots[index];
    }

    /** {@return the entry at a rank, or null if the rank is out of range} */
    public Map.@Nullable Entry<K, V> entryAt(int rank) {
        return rank < 0 || rank >= root.size ? null : Map.entry(keyAt(rank), valueAt(rank));
    }

    /** {@return the last entry whose key is at most the given one, or null} */
    public Map.@Nullable Entry<K, V> floor(K key) {
        int index = indexOf(key);
        return entryAt(index < 0 ? -2 - index : index);
    }

    /** {@return the first entry whose key is at least the given one, or null} */
    public Map.@Nullable Entry<K, V> ceiling(K key) {
        return entryAt(rank(key));
    }

    /** {@return a tree in which a key has the given value} It is this tree if the key has that very instance already. */
    public SortedTree<K, V> with(K key, V value) {
        int index = indexOf(key);
        return index < 0 ? withEntryAt(-1 - index, key, value) : withValueAt(index, value);
    }

    /** {@return a tree without a key} It is this tree if the key is absent. */
    public SortedTree<K, V> without(K key) {
        int index = indexOf(key);
        return index < 0 ? this : withoutEntryAt(index);
    }

    /** {@return a tree with a new entry at a rank} The caller guarantees that the key belongs there. */
    public SortedTree<K, V> withEntryAt(int rank, K key, V value) {
        Objects.checkIndex(rank, root.size + 1);
        return withRoot(changed(root, rank, Objects.requireNonNull(key), Objects.requireNonNull(value)));
    }

    /** {@return a tree with another value at a rank} */
    public SortedTree<K, V> withValueAt(int rank, V value) {
        return withRoot(changed(root, Objects.checkIndex(rank, root.size), null, Objects.requireNonNull(value)));
    }

    /** {@return a tree without the entry at a rank} */
    public SortedTree<K, V> withoutEntryAt(int rank) {
        return withRoot(changed(root, Objects.checkIndex(rank, root.size), null, null));
    }

    private SortedTree<K, V> withRoot(Node changed) {
        return changed == root ? this : new SortedTree<>(order, changed.asRoot());
    }

    /* Inserts a key with a value, sets a value alone, or removes. The result may be too wide or too narrow, which its parent repairs. */
    private static Node changed(Node node, int rank, @Nullable Object key, @Nullable Object value) {
        if (node.height > 0) {
            int index = node.childAt(Math.min(rank, node.size - 1));
            Node child = changed(node.child(index), rank - node.start(index), key, value);
            return child == node.child(index) ? node : node.withChild(index, child);
        }
        if (value == null) {
            return new Node(removed(node.keys, rank), removed(node.slots, rank), 0);
        }
        if (key != null) {
            return new Node(inserted(node.keys, rank, key), inserted(node.slots, rank, value), 0);
        }
        return node.slots[rank] == value ? node : new Node(node.keys, replaced(node.slots, rank, value), 0);
    }

    private int childFor(Node node, K key) {
        int index = search(node, key);
        return index < 0 ? Math.max(0, -2 - index) : index;
    }

    private int search(Node node, K key) {
        int low = 0;
        int high = node.keys.length - 1;
        /* begins with the last key, since most trees grow at their end */
        for (int middle = high; low <= high; middle = (low + high) >>> 1) {
            int sign = order.compare(cast(node.keys[middle]), key);
            if (sign == 0) {
                return middle;
            } else if (sign < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1 - low;
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
        return fromRank(0).iterator();
    }

    /** {@return the entries whose keys are at least the given one, in ascending order} */
    public Iterable<Map.Entry<K, V>> from(K key) {
        return fromRank(rank(key));
    }

    /** {@return the entries from a rank on, in ascending order} The rank may equal the size. */
    public Iterable<Map.Entry<K, V>> fromRank(int rank) {
        Objects.checkIndex(rank, root.size + 1);
        return () -> new Iterator<>() {
            private final Walk walk = new Walk(root, rank);

            @Override
            public boolean hasNext() {
                return !walk.isDone();
            }

            @Override
            public Map.Entry<K, V> next() {
                walk.descendToEntry();
                K key = cast(walk.key());
                V value = cast(walk.take());
                return Map.entry(key, value);
            }
        };
    }

    /** {@return an iterator of the values, in the ascending order of their keys} */
    public Iterator<V> values() {
        return new Iterator<>() {
            private Object[] leaf = NO_ENTRIES.slots;
            private int index;
            private int rank;

            @Override
            public boolean hasNext() {
                return rank < root.size;
            }

            @Override
            public V next() {
                if (index == leaf.length) {
                    leaf = leafFrom(rank);
                    index = 0;
                }
                rank++;
                return cast(leaf[index++]);
            }
        };
    }

    /** {@return a new array of the values, in the ascending order of their keys} */
    public Object[] valueArray() {
        Object[] values = new Object[root.size];
        for (int rank = 0; rank < values.length; ) {
            Object[] leaf = leafFrom(rank);
            System.arraycopy(leaf, 0, values, rank, leaf.length);
            rank += leaf.length;
        }
        return values;
    }

    /* Returns the values of the leaf that begins at a rank. */
    private Object[] leafFrom(int rank) {
        if (rank == root.size) {
            throw new NoSuchElementException();
        }
        Node node = root;
        for (int rest = rank; node.height > 0; ) {
            int child = node.childAt(rest);
            rest -= node.start(child);
            node = node.child(child);
        }
        return node.slots;
    }

    /** Passes on all entries in ascending order. */
    public void forEach(BiConsumer<? super K, ? super V> action) {
        forEach(root, action);
    }

    private void forEach(Node node, BiConsumer<? super K, ? super V> action) {
        for (int index = 0; index < node.keys.length; index++) {
            if (node.height > 0) {
                forEach(node.child(index), action);
            } else {
                action.accept(cast(node.keys[index]), cast(node.slots[index]));
            }
        }
    }

    /**
     * Passes on, in ascending order, the keys that do not have the same instance as their value in both trees. Shared nodes are skipped:
     * this takes O(d log n) for versions that are d writes apart, and O(n) at most.
     *
     * @param other a tree with the same order
     * @param action receives the keys
     */
    public void forEachDifference(SortedTree<K, V> other, DifferenceConsumer<? super K, ? super V> action) {
        if (root == other.root) {
            return;
        }
        Walk mine = new Walk(root, 0);
        Walk theirs = new Walk(other.root, 0);
        while (!mine.isDone() || !theirs.isDone()) {
            int sign = compareNext(mine, theirs);
            Walk first = sign < 0 || (sign == 0 && mine.height > theirs.height) ? mine : theirs;
            if (sign == 0 && mine.height == theirs.height && mine.slot() == theirs.slot()) {
                mine.take();
                theirs.take();
            } else if (first.height > 0) {
                first.descend();
            } else {
                K key = cast(first.key());
                V left = sign <= 0 ? cast(mine.take()) : null;
                V right = sign >= 0 ? cast(theirs.take()) : null;
                action.accept(key, left, right);
            }
        }
    }

    private int compareNext(Walk mine, Walk theirs) {
        if (mine.isDone() || theirs.isDone()) {
            return mine.isDone() ? 1 : -1;
        }
        return mine.key() == theirs.key() ? 0 : order.compare(cast(mine.key()), cast(theirs.key()));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        forEach((key, value) -> text.append(text.length() > 1 ? ", " : "").append(key + "=" + value));
        return text.append('}').toString();
    }

    /* keys and the slots of leaves only ever receive a K and a V */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> T cast(Object stored) {
        return (T) stored;
    }

    private static Object[] replaced(Object[] array, int index, Object element) {
        Object[] copy = array.clone();
        copy[index] = element;
        return copy;
    }

    private static Object[] inserted(Object[] array, int index, Object element) {
        Object[] copy = Arrays.copyOf(array, array.length + 1);
        System.arraycopy(array, index, copy, index + 1, array.length - index);
        copy[index] = element;
        return copy;
    }

    private static Object[] removed(Object[] array, int index) {
        Object[] copy = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, index + 1, copy, index, copy.length - index);
        return copy;
    }

    /** Returns an array in which a range is replaced. */
    private static Object[] spliced(Object[] array, int from, int to, Object[] elements) {
        Object[] copy = Arrays.copyOf(array, array.length - (to - from) + elements.length);
        System.arraycopy(elements, 0, copy, from, elements.length);
        System.arraycopy(array, to, copy, from + elements.length, array.length - to);
        return copy;
    }

    /** A leaf, whose slots are values, or an inner node, whose slots are its children and whose keys are their first keys. */
    private static final class Node {

        private static final int[] NO_CHILDREN = {};

        final Object[] keys;
        final Object[] slots;
        final int height;
        final int size;

        /* for each child, the number of entries in it and in the children before it */
        private final int[] ends;

        Node(Object[] keys, Object[] slots, int height) {
            this(keys, slots, height, height == 0 ? NO_CHILDREN : endsOf(slots));
        }

        private Node(Object[] keys, Object[] slots, int height, int[] ends) {
            this.keys = keys;
            this.slots = slots;
            this.height = height;
            this.ends = ends;
            this.size = height == 0 ? keys.length : ends[ends.length - 1];
        }

        private static int[] endsOf(Object[] children) {
            int[] ends = new int[children.length];
            int sum = 0;
            for (int index = 0; index < ends.length; index++) {
                sum += ((Node) children[index]).size;
                ends[index] = sum;
            }
            return ends;
        }

        Node child(int index) {
            return (Node) slots[index];
        }

        int start(int child) {
            return child == 0 ? 0 : ends[child - 1];
        }

        /** Returns the child that contains a rank. Children are of similar size, so the first guess is close. */
        int childAt(int rank) {
            int child = (int) ((long) rank * ends.length / size);
            while (ends[child] <= rank) {
                child++;
            }
            while (start(child) > rank) {
                child--;
            }
            return child;
        }

        /** Replaces a child, which is split if it is too wide, and merged with a neighbour if it is too narrow. */
        Node withChild(int index, Node child) {
            if (child.keys.length > WIDEST) {
                return withChildren(index, index + 1, child.split());
            }
            if (child.keys.length < NARROWEST) {
                return index == 0
                        ? withChildren(0, 2, child.followedBy(child(1)).split())
                        : withChildren(
                                index - 1,
                                index + 1,
                                child(index - 1).followedBy(child).split());
            }
            int growth = child.size - child(index).size;
            int[] newEnds = growth == 0 ? ends : ends.clone();
            for (int later = index; growth != 0 && later < ends.length; later++) {
                newEnds[later] += growth;
            }
            Object[] newKeys = keys[index] == child.keys[0] ? keys : replaced(keys, index, child.keys[0]);
            return new Node(newKeys, replaced(slots, index, child), height, newEnds);
        }

        private Node withChildren(int from, int to, Node parent) {
            return new Node(spliced(keys, from, to, parent.keys), spliced(slots, from, to, parent.slots), height);
        }

        private Node followedBy(Node next) {
            int end = keys.length;
            return new Node(spliced(keys, end, end, next.keys), spliced(slots, end, end, next.slots), height);
        }

        /** Spreads the slots evenly over as few nodes as possible, and returns a parent of those. */
        private Node split() {
            int count = (keys.length + WIDEST - 1) / WIDEST;
            Object[] firstKeys = new Object[count];
            Object[] parts = new Object[count];
            for (int part = 0; part < count; part++) {
                int from = (int) ((long) keys.length * part / count);
                int to = (int) ((long) keys.length * (part + 1) / count);
                firstKeys[part] = keys[from];
                parts[part] = new Node(Arrays.copyOfRange(keys, from, to), Arrays.copyOfRange(slots, from, to), height);
            }
            return new Node(firstKeys, parts, height + 1);
        }

        Node asRoot() {
            if (keys.length > WIDEST) {
                return split().asRoot();
            }
            return height > 0 && keys.length == 1 ? child(0) : this;
        }
    }

    /** A walk from left to right that stands at a slot of any height, so that it can skip whole nodes. */
    private static final class Walk {

        private final Node[] nodes;
        private final int[] indexes;
        int height;

        Walk(Node root, int rank) {
            nodes = new Node[root.height + 1];
            indexes = new int[nodes.length];
            height = rank == root.size ? nodes.length : root.height;
            nodes[root.height] = root;
            for (int rest = rank; rest > 0 && !isDone(); ) {
                indexes[height] = height == 0 ? rest : nodes[height].childAt(rest);
                rest -= height == 0 ? rest : nodes[height].start(indexes[height]);
                if (rest > 0) {
                    descend();
                }
            }
        }

        boolean isDone() {
            return height == nodes.length;
        }

        Object key() {
            return nodes[height].keys[indexes[height]];
        }

        Object slot() {
            return nodes[height].slots[indexes[height]];
        }

        void descend() {
            Node child = (Node) slot();
            nodes[--height] = child;
            indexes[height] = 0;
        }

        void descendToEntry() {
            if (isDone()) {
                throw new NoSuchElementException();
            }
            while (height > 0) {
                descend();
            }
        }

        /** Returns the current slot and steps over it. */
        Object take() {
            Object slot = slot();
            while (!isDone() && ++indexes[height] == nodes[height].keys.length) {
                height++;
            }
            return slot;
        }
    }
}
