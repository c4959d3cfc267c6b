// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** A read-only live view of a set, made of three queries. The iterators must not support removal. */
public final class LiveSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1L;

    private final transient Iterable<E> elements;
    private final transient IntSupplier size;
    private final transient Predicate<Object> contains;

    public LiveSet(Iterable<E> elements, IntSupplier size, Predicate<Object> contains) {
        this.elements = elements;
        this.size = size;
        this.contains = contains;
    }

    @Override
    public Iterator<E> iterator() {
        return elements.iterator();
    }

    @Override
    public int size() {
        return size.getAsInt();
    }

    @Override
    public boolean contains(Object element) {
        return contains.test(element);
    }

    private Object writeReplace() {
        return new HashSet<>(this);
    }
}
