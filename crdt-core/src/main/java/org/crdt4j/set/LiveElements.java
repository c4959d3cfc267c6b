// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.crdt4j.internal.LiveSet;
import org.jspecify.annotations.Nullable;

/** Elements that are edited in place until a snapshot is taken; the next edit then copies them once. Not thread-safe. */
final class LiveElements<E> {

    /* the snapshot, if there is one, shares the set, which must then no longer be changed */

    private Set<E> elements = new HashSet<>();
    private @Nullable Elements<E> snapshot;

    boolean contains(Object element) {
        return elements.contains(element);
    }

    int size() {
        return elements.size();
    }

    /** Returns the current elements, for immediate reading. */
    Set<E> now() {
        return elements;
    }

    /** Returns a read-only view that follows all changes. */
    Set<E> view() {
        return new LiveSet<>(() -> Collections.unmodifiableSet(elements).iterator(), this::size, this::contains);
    }

    /** Returns whether the element was absent. */
    boolean add(E element) {
        boolean isNew = !elements.contains(element);
        if (isNew) {
            edit().add(element);
        }
        return isNew;
    }

    /** Returns whether the element was present. */
    boolean remove(E element) {
        return elements.contains(element) && edit().remove(element);
    }

    private Set<E> edit() {
        if (snapshot != null) {
            elements = new HashSet<>(elements);
            snapshot = null;
        }
        return elements;
    }

    /** Returns the elements as an immutable value. Takes O(1). */
    Elements<E> snapshot() {
        Elements<E> taken = snapshot;
        if (taken == null) {
            taken = Elements.wrap(elements);
            snapshot = taken;
        }
        return taken;
    }
}
