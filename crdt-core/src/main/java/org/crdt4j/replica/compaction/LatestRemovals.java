// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.replica.store.ObjectEntry;

/** Selects the removals that stay for a late write: the latest ones of the objects that had the latest. Not thread-safe. */
final class LatestRemovals {

    /* Nothing announces the first write with a time of its own, or the return of a retired replica. No bounded summary can tell a removed key from
     * one that never existed, so some removals stay as they are. The limit for each object lets a quiet one keep its removals beside a busy one.
     * The order is that of their times, so that replicas select the same. */

    private static final int PER_OBJECT = 16;

    private record Removal(HybridTimestamp time, Dot dot) {}

    private static final Comparator<Removal> ORDER =
            Comparator.comparing(Removal::time).thenComparing(Removal::dot);

    private final Map<ObjectEntry<?, ?, ?>, NavigableSet<Removal>> kept = new HashMap<>();
    private final NavigableMap<Removal, ObjectEntry<?, ?, ?>> byLatest = new TreeMap<>(ORDER);
    private final int objects;
    private final Consumer<ObjectEntry<?, ?, ?>> released;

    /** Takes the most objects whose removals stay, and the action that gets each object whose removals no longer do. */
    LatestRemovals(int objects, Consumer<ObjectEntry<?, ?, ?>> released) {
        this.objects = objects;
        this.released = released;
    }

    /** Returns whether a removal stays. It may take the place of an earlier one, which the next visit of its object drops. */
    boolean keeps(ObjectEntry<?, ?, ?> entry, HybridTimestamp time, Dot dot) {
        Removal removal = new Removal(time, dot);
        NavigableSet<Removal> removals = kept.get(entry);
        if (removals == null) {
            if (!makeRoom(removal)) {
                return false;
            }
            removals = new TreeSet<>(ORDER);
            kept.put(entry, removals);
        } else if (removals.size() == PER_OBJECT && ORDER.compare(removal, removals.first()) < 0) {
            return false;
        } else {
            byLatest.remove(removals.last());
        }
        removals.add(removal);
        if (removals.size() > PER_OBJECT) {
            removals.pollFirst();
        }
        byLatest.put(removals.last(), entry);
        return true;
    }

    private boolean makeRoom(Removal removal) {
        if (byLatest.size() < objects) {
            return true;
        } else if (ORDER.compare(removal, byLatest.firstKey()) < 0) {
            return false;
        }
        ObjectEntry<?, ?, ?> oldest = byLatest.pollFirstEntry().getValue();
        kept.remove(oldest);
        released.accept(oldest);
        return true;
    }

    /** Forgets all other objects, such as those that were dropped or replaced. */
    void retain(Predicate<ObjectEntry<?, ?, ?>> exists) {
        kept.keySet().removeIf(exists.negate());
        byLatest.values().removeIf(exists.negate());
    }
}
