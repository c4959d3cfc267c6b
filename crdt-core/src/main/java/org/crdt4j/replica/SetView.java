// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.internal.LiveView;
import org.jspecify.annotations.Nullable;

/** A read-only live view of a set. Iterators and streams see the set as it was when they were created. */
final class SetView<E> extends AbstractSet<E> implements LiveView {

    private final Predicate<Object> contains;
    private final IntSupplier size;
    private final Supplier<Set<E>> snapshot;

    SetView(Predicate<Object> contains, IntSupplier size, Supplier<Set<E>> snapshot) {
        this.contains = contains;
        this.size = size;
        this.snapshot = snapshot;
    }

    @Override
    public Set<E> snapshot() {
        return snapshot.get();
    }

    @Override
    public Iterator<E> iterator() {
        return snapshot.get().iterator();
    }

    @Override
    public int size() {
        return size.getAsInt();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return element != null && contains.test(element);
    }

    /* the inherited one reads the size and the elements at different times */
    @Override
    public Spliterator<E> spliterator() {
        return snapshot.get().spliterator();
    }

    @Override
    public String toString() {
        return snapshot.get().toString();
    }
}
