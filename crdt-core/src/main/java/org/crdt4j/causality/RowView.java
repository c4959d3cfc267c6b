// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;

/** A live view of the rows of a dot map. Its iterators fail if keys are added or removed. */
abstract class RowView<T> extends AbstractSet<T> implements Serializable {

    private static final long serialVersionUID = 1L;

    private final transient DotMap<?, ?> map;
    private final transient IntFunction<T> cell;

    RowView(DotMap<?, ?> map, IntFunction<T> cell) {
        this.map = map;
        this.cell = cell;
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public Iterator<T> iterator() {
        int edits = map.edits();
        return new Iterator<>() {
            private int row;

            @Override
            public boolean hasNext() {
                return row < size();
            }

            @Override
            public T next() {
                if (edits != map.edits()) {
                    throw new ConcurrentModificationException();
                }
                if (row >= size()) {
                    throw new NoSuchElementException();
                }
                return cell.apply(row++);
            }
        };
    }

    final Object writeReplace() {
        return new LinkedHashSet<>(this);
    }
}
