// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.internal.SortedTree;

/** The values of a tree, or a part of each, as a read-only list. */
final class TreeValues<V, T> extends AbstractList<T> implements RandomAccess {

    private final SortedTree<?, V> tree;
    private final Function<? super V, T> part;

    TreeValues(SortedTree<?, V> tree, Function<? super V, T> part) {
        this.tree = tree;
        this.part = part;
    }

    static <V> List<V> of(SortedTree<?, V> tree) {
        return new TreeValues<>(tree, value -> value);
    }

    /** Returns a view of the current version of a tree. Its iterators and sublists keep to one version. */
    static <V> List<V> live(Supplier<? extends SortedTree<?, V>> current) {
        return new AbstractList<>() {
            @Override
            public V get(int index) {
                return current.get().valueAt(index);
            }

            @Override
            public int size() {
                return current.get().size();
            }

            @Override
            public Iterator<V> iterator() {
                return of(current.get()).iterator();
            }

            @Override
            public ListIterator<V> listIterator(int index) {
                return of(current.get()).listIterator(index);
            }

            @Override
            public List<V> subList(int from, int to) {
                return of(current.get()).subList(from, to);
            }
        };
    }

    @Override
    public T get(int index) {
        return part.apply(tree.valueAt(index));
    }

    @Override
    public int size() {
        return tree.size();
    }

    @Override
    public Iterator<T> iterator() {
        Iterator<? extends Map.Entry<?, V>> entries = tree.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public T next() {
                return part.apply(entries.next().getValue());
            }
        };
    }
}
