// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/** The visible values of an order that does not change any more. Thread-safe. */
final class Snapshot<E> extends AbstractList<E> implements RandomAccess, Serializable {

    private static final long serialVersionUID = 1L;

    private final transient Order order;

    Snapshot(Order order) {
        this.order = order;
    }

    @Override
    @SuppressWarnings("unchecked")
    public E get(int index) {
        return (E) order.valueAt(Objects.checkIndex(index, size()));
    }

    @Override
    public int size() {
        return order.length();
    }

    @Override
    public Object[] toArray() {
        return (Object[]) order.units(0, size());
    }

    private Object writeReplace() {
        return List.copyOf(this);
    }
}
