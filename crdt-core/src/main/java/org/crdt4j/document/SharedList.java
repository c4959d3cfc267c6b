// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.RandomAccess;
import org.crdt4j.internal.SortedTree;

/** The values of a tree as an immutable list, which shares its unchanged parts with other versions of that tree. */
@SuppressWarnings("serial") // an ArrayList is written in its place
final class SharedList extends AbstractList<Object> implements RandomAccess, Serializable {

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

    private Object writeReplace() {
        return new ArrayList<>(this);
    }
}
