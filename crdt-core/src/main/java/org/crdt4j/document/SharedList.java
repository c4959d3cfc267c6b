// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/**
 * The values of a tree as an immutable list, which shares its unchanged parts with other versions of that tree. It is not {@link
 * java.util.RandomAccess}, since a loop by index would descend the tree for each item.
 */
@SuppressWarnings("serial") // an ArrayList is written in its place
final class SharedList extends AbstractList<Object> implements Serializable {

    private final SortedTree<?, Object> tree;

    SharedList(SortedTree<?, Object> tree) {
        this.tree = tree;
    }

    @Override
    public Object get(int index) {
        return tree.valueAt(index);
    }

    @Override
    public int size() {
        return tree.size();
    }

    @Override
    public Iterator<Object> iterator() {
        return tree.values();
    }

    @Override
    public Object[] toArray() {
        return tree.valueArray();
    }

    /* The inherited form gets each item by its index. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof List<?> list && size() == list.size() && Arrays.equals(toArray(), list.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(toArray());
    }

    private Object writeReplace() {
        return new ArrayList<>(this);
    }
}
