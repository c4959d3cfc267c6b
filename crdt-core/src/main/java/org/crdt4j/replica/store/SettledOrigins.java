// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link ChangeIndex} for origins that make no more events: the objects that each has changed, in eight bytes each. The
 * numbers of the events are in the clocks of the objects. Not thread-safe.
 */
final class SettledOrigins {

    /* parallel arrays, origins ascending; the object is null if its origin was taken out */
    private ReplicaId[] origins = {};
    private @Nullable ObjectEntry<?, ?, ?>[] objects = {};

    /** Adds origins that are not here. Takes time for all. */
    void addAll(SortedMap<ReplicaId, List<ObjectEntry<?, ?, ?>>> more) {
        List<ReplicaId> allOrigins = new ArrayList<>();
        List<ObjectEntry<?, ?, ?>> allObjects = new ArrayList<>();
        BiConsumer<ReplicaId, ObjectEntry<?, ?, ?>> append = (origin, object) -> {
            allOrigins.add(origin);
            allObjects.add(object);
        };
        int done = 0;
        for (var added : more.entrySet()) {
            int next = first(added.getKey());
            forEach(done, next, append);
            added.getValue().forEach(object -> append.accept(added.getKey(), object));
            done = next;
        }
        forEach(done, origins.length, append);
        origins = allOrigins.toArray(ReplicaId[]::new);
        objects = allObjects.toArray(ObjectEntry<?, ?, ?>[]::new);
    }

    /** Returns the objects of an origin; none if it is not here. */
    List<ObjectEntry<?, ?, ?>> of(ReplicaId origin) {
        List<ObjectEntry<?, ?, ?>> found = new ArrayList<>();
        int first = first(origin);
        forEach(first, end(origin, first), (same, object) -> found.add(object));
        return found;
    }

    /** Takes an origin out, and returns its objects. */
    List<ObjectEntry<?, ?, ?>> take(ReplicaId origin) {
        List<ObjectEntry<?, ?, ?>> taken = of(origin);
        int first = first(origin);
        for (int at = end(origin, first) - 1; at >= first; at--) {
            objects[at] = null;
        }
        return taken;
    }

    void forEach(BiConsumer<ReplicaId, ObjectEntry<?, ?, ?>> action) {
        forEach(0, origins.length, action);
    }

    private void forEach(int from, int to, BiConsumer<ReplicaId, ObjectEntry<?, ?, ?>> action) {
        for (int at = from; at < to; at++) {
            ObjectEntry<?, ?, ?> object = objects[at];
            if (object != null) {
                action.accept(origins[at], object);
            }
        }
    }

    /* the first position whose origin is not smaller */
    private int first(ReplicaId origin) {
        int low = 0;
        int high = origins.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (origins[middle].compareTo(origin) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int end(ReplicaId origin, int first) {
        int end = first;
        while (end < origins.length && origins[end].equals(origin)) {
            end++;
        }
        return end;
    }
}
