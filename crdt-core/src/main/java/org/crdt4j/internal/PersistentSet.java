// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set whose versions share most of their memory. Finding, adding and removing an element take O(log n); a write also copies
 * the elements that have the same hash code.
 *
 * @param <E> the elements, which are never null
 */
public final class PersistentSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1L;

    private static final PersistentSet<?> EMPTY = new PersistentSet<>(SortedTree.<Integer, Set<Object>>empty(), 0);

    private final transient SortedTree<Integer, Set<E>> byHash;
    private final transient int size;

    private PersistentSet(SortedTree<Integer, Set<E>> byHash, int size) {
        this.byHash = byHash;
        this.size = size;
    }

    /** {@return the empty set} */
    @SuppressWarnings("unchecked") // it has no elements
    public static <E> PersistentSet<E> empty() {
        return (PersistentSet<E>) EMPTY;
    }

    /** {@return an immutable set with the same elements} Like {@link Set#copyOf}, but a persistent set is not copied either. */
    public static <E> Set<E> immutable(Set<E> elements) {
        return elements instanceof PersistentSet<E> || CopyingViews.isOfPersistentSet(elements)
                ? elements
                : Sets.copyOf(elements);
    }

    /** {@return a set with further elements} It is this set if none of them is new. */
    public PersistentSet<E> withAll(Collection<? extends E> elements) {
        Map<Integer, Set<E>> grown = new TreeMap<>();
        int added = 0;
        for (E element : elements) {
            if (!contains(element)) {
                Set<E> bucket = grown.computeIfAbsent(element.hashCode(), hash -> new HashSet<>(bucket(hash)));
                added += bucket.add(element) ? 1 : 0;
            }
        }
        return added == 0 ? this : replacing(grown, size + added);
    }

    /** {@return a set without some elements} It is this set if it has none of them. */
    public PersistentSet<E> withoutAll(Collection<? extends E> elements) {
        Map<Integer, Set<E>> shrunk = new TreeMap<>();
        int removed = 0;
        for (E element : elements) {
            if (contains(element)) {
                Set<E> bucket = shrunk.computeIfAbsent(element.hashCode(), hash -> new HashSet<>(bucket(hash)));
                removed += bucket.remove(element) ? 1 : 0;
            }
        }
        return removed == 0 ? this : replacing(shrunk, size - removed);
    }

    private PersistentSet<E> replacing(Map<Integer, Set<E>> buckets, int newSize) {
        if (isEmpty()) {
            List<Map.Entry<Integer, Set<E>>> sorted = new ArrayList<>(buckets.entrySet());
            return new PersistentSet<>(
                    SortedTree.ofSorted(
                            Comparator.<Integer>naturalOrder(),
                            sorted,
                            Map.Entry::getKey,
                            bucket -> compact(bucket.getValue())),
                    newSize);
        }
        SortedTree<Integer, Set<E>> tree = byHash;
        for (Map.Entry<Integer, Set<E>> bucket : buckets.entrySet()) {
            tree = bucket.getValue().isEmpty()
                    ? tree.without(bucket.getKey())
                    : tree.with(bucket.getKey(), compact(bucket.getValue()));
        }
        return new PersistentSet<>(tree, newSize);
    }

    /* A larger bucket stays a HashSet, which finds comparable elements in O(log n) even if they collide. */
    private static <E> Set<E> compact(Set<E> bucket) {
        return bucket.size() == 1 ? Set.of(bucket.iterator().next()) : bucket;
    }

    private Set<E> bucket(int hash) {
        Set<E> bucket = byHash.get(hash);
        return bucket == null ? Set.of() : bucket;
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return element != null && bucket(element.hashCode()).contains(element);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Iterator<E> iterator() {
        Iterator<Map.Entry<Integer, Set<E>>> buckets = byHash.iterator();
        return new Iterator<>() {
            private Iterator<E> rest = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                return rest.hasNext() || buckets.hasNext();
            }

            @Override
            public E next() {
                if (!rest.hasNext()) {
                    rest = buckets.next().getValue().iterator();
                }
                return rest.next();
            }
        };
    }

    private Object writeReplace() {
        return new HashSet<>(this);
    }
}
