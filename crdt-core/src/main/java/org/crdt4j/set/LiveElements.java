// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.crdt4j.internal.CollisionGuard;
import org.crdt4j.internal.LayeredMap;
import org.crdt4j.internal.LiveSet;
import org.jspecify.annotations.Nullable;

/** Elements that are edited in place, and shared with their snapshots. Not thread-safe. */
final class LiveElements<E> {

    private LayeredMap<E, Boolean> elements = new LayeredMap<>();

    /* null after a change */
    private @Nullable Elements<E> snapshot;

    /* null while the set is small */
    private @Nullable CollisionGuard guard;

    boolean contains(Object element) {
        return elements.get(element) != null;
    }

    int size() {
        return elements.size();
    }

    /** Returns the current elements, for immediate reading. */
    Set<E> now() {
        return elements.now().keySet();
    }

    /** Returns a read-only view that follows all changes. */
    Set<E> view() {
        return new LiveSet<>(() -> Collections.unmodifiableSet(now()).iterator(), this::size, this::contains);
    }

    /** Refuses elements that a mutator is about to add, if too many would then have the same hash code. */
    void checkRoomFor(Collection<? extends E> added) {
        if (size() + added.size() > CollisionGuard.LIMIT) {
            guard().checkAll(added);
        }
    }

    /** Like {@link #checkRoomFor}, and returns the element. */
    E withRoom(E element) {
        if (size() >= CollisionGuard.LIMIT) {
            guard().check(element);
        }
        return element;
    }

    private CollisionGuard guard() {
        if (guard == null) {
            guard = new CollisionGuard(this::contains);
        }
        return guard;
    }

    /** Returns whether the element was absent. */
    boolean add(E element) {
        boolean isNew = !contains(element);
        if (isNew) {
            snapshot = null; // first, since equals of the application may throw halfway
            elements.put(element, true);
        }
        return isNew;
    }

    /** Adds elements; returns whether one was absent. An empty set shares a snapshot in O(1). */
    boolean addAll(Elements<E> added) {
        Map<E, Boolean> table = added.table();
        if (table != null && size() == 0) {
            elements = new LayeredMap<>(table);
            snapshot = added;
            return true;
        }
        boolean grew = false;
        for (E element : added.all()) {
            grew |= add(element);
        }
        return grew;
    }

    /** Returns whether the element was present. */
    boolean remove(E element) {
        boolean wasPresent = elements.remove(element);
        if (wasPresent) {
            snapshot = null;
        }
        return wasPresent;
    }

    /** Returns the elements as an immutable value. Takes O(1). */
    Elements<E> snapshot() {
        Elements<E> taken = snapshot;
        if (taken == null) {
            taken = Elements.keysOf(elements.snapshot());
            snapshot = taken;
        }
        return taken;
    }
}
