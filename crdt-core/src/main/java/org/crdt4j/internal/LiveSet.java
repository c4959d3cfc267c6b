// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** A read-only live view of a set, made of three queries. The iterators must not support removal. */
public final class LiveSet<E> extends AbstractSet<E> {

    private final Iterable<E> elements;
    private final IntSupplier size;
    private final Predicate<Object> contains;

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
}
