// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.SplitMix;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that changed since a version. It keeps only the latest event for each origin and object, so its size is bounded by the
 * objects, not the events.
 */
public final class ChangeIndex {

    /* When an object changes again, its previous number stays as a stale entry, which the object's clock identifies. Stale entries are removed
     * once they are as many as the current ones, a portion after every thousand new entries. So a change needs no search, and none takes long.
     *
     * An object that changes again soon is deferred, and its further changes cost nothing. Before a query, the deferred objects are indexed under the
     * numbers in their clocks. */

    /** The maximum number of deferred objects of an origin, and the number of events within which a second change counts as soon. */
    static final int MAX_DEFERRED = 4_096;

    private static final int FEW = 32;

    /* a portion has up to 8,192 entries, so the cleaning is faster than the index grows */
    private static final int RUNS_OF_A_PORTION = 32;
    private static final int ENTRIES_BETWEEN_PORTIONS = 1_024;

    /* a settled origin is visited by each query, so one with more objects stays as it is */
    private static final int MAX_SETTLED = 32;

    private static final long NOT_HASHED = Long.MAX_VALUE;

    /** The events of one replica. */
    static final class OriginEvents {

        final ReplicaId origin;
        private final EventRuns events = new EventRuns();
        private List<ObjectEntry<?, ?, ?>> deferred = new ArrayList<>(0);
        private int superseded;

        /* the number with which the cleaning continues, -1 if none is in progress */
        private long cleanFrom = -1;
        private int addedSincePortion;

        /* the sum of the hashes of the latest events above a number; kept up to date once it was asked for, since readers ask often */
        private long hashedAbove = NOT_HASHED;
        private long hash;

        OriginEvents(ReplicaId origin) {
            this.origin = origin;
        }

        void move(long before, long after, ObjectEntry<?, ?, ?> entry) {
            if (after > hashedAbove) {
                hash += SplitMix.next(after) - (before > hashedAbove ? SplitMix.next(before) : 0);
            }
            if (entry.deferredBy == this) {
                return;
            }
            superseded += before > 0 ? 1 : 0;
            boolean isSoon = before > 0 && after - before <= MAX_DEFERRED;
            if (isSoon && entry.deferredBy == null && deferred.size() < MAX_DEFERRED) {
                entry.deferredBy = this;
                deferred.add(entry);
            } else {
                put(after, entry);
            }
        }

        private void put(long event, ObjectEntry<?, ?, ?> entry) {
            events.put(event, entry);
            boolean isTooStale = superseded > events.size() / 2 + FEW;
            if (isTooStale) {
                beginCleaning();
            }
            if (isTooStale || ++addedSincePortion == ENTRIES_BETWEEN_PORTIONS) {
                addedSincePortion = 0;
                clean(RUNS_OF_A_PORTION);
            }
        }

        /** Returns all events, including those of the deferred objects. */
        EventRuns all() {
            if (!deferred.isEmpty()) {
                deferred.sort(Comparator.comparingLong(this::latest)); // so that most are appended
                for (ObjectEntry<?, ?, ?> entry : deferred) {
                    entry.deferredBy = null;
                    put(latest(entry), entry);
                }
                deferred = new ArrayList<>(0);
            }
            return events;
        }

        /** Removes an event; returns whether no event is left. */
        boolean remove(long event) {
            hashedAbove = NOT_HASHED;
            all().remove(event);
            boolean isAllStale = superseded >= events.size();
            if (isAllStale) {
                beginCleaning();
            }
            clean(isAllStale ? Integer.MAX_VALUE : RUNS_OF_A_PORTION);
            return events.isEmpty();
        }

        private void beginCleaning() {
            cleanFrom = 0;
            superseded = 0;
        }

        private void clean(int runs) {
            if (cleanFrom >= 0) {
                cleanFrom = events.retain(cleanFrom, runs, this::isLatest);
            }
        }

        long last() {
            long last = all().last();
            while (last > 0 && !isLatest(last, Objects.requireNonNull(events.get(last)))) {
                events.remove(last);
                superseded--;
                last = events.last();
            }
            return last;
        }

        long hashAbove(long number) {
            if (hashedAbove != number) {
                hash = 0;
                all().forEachAbove(number, (event, entry) -> hash += isLatest(event, entry) ? SplitMix.next(event) : 0);
                hashedAbove = number;
            }
            return hash;
        }

        /** Passes on the objects whose latest event is above a number. */
        void forEachAbove(long number, Consumer<ObjectEntry<?, ?, ?>> action) {
            all().forEachAbove(number, (event, entry) -> {
                if (isLatest(event, entry)) {
                    action.accept(entry);
                }
            });
        }

        boolean isLatest(long event, ObjectEntry<?, ?, ?> entry) {
            return latest(entry) == event;
        }

        private long latest(ObjectEntry<?, ?, ?> entry) {
            return entry.clock().contiguous(origin);
        }
    }

    private final Map<ReplicaId, OriginEvents> byOrigin = new TreeMap<>();

    /* the origins that are gone, null if there are none; one that changes again moves back to byOrigin */
    private @Nullable SettledOrigins settled;

    /* the next event nearly always has the same origin */
    private @Nullable OriginEvents recent;

    /** Replaces an object's previous event of an origin with the latest one, which is already in its clock. */
    public void move(ReplicaId origin, long before, long after, ObjectEntry<?, ?, ?> entry) {
        line(origin).move(before, after, entry);
    }

    /** Puts an object in the place of another one with the same event. */
    void replace(ReplicaId origin, long event, ObjectEntry<?, ?, ?> entry) {
        OriginEvents line = line(origin);
        line.hashedAbove = NOT_HASHED;
        line.all().put(event, entry);
    }

    private OriginEvents line(ReplicaId origin) {
        OriginEvents line = recent;
        if (line == null || !line.origin.equals(origin)) {
            line = byOrigin.computeIfAbsent(origin, this::newLine);
            recent = line;
        }
        return line;
    }

    private OriginEvents newLine(ReplicaId origin) {
        OriginEvents line = new OriginEvents(origin);
        if (settled != null) {
            settled.take(origin).forEach(entry -> line.events.put(line.latest(entry), entry));
        }
        return line;
    }

    /* returns the events of an origin for reading; those of a settled one are a copy */
    private @Nullable OriginEvents find(ReplicaId origin) {
        OriginEvents line = byOrigin.get(origin);
        if (line != null || settled == null) {
            return line;
        }
        OriginEvents copy = new OriginEvents(origin);
        settled.of(origin).forEach(entry -> copy.events.put(copy.latest(entry), entry));
        return copy;
    }

    /** Moves the origins that make no more events to a form that needs a tenth of the memory. Visits all others. */
    public void settle(Predicate<ReplicaId> isGone) {
        SortedMap<ReplicaId, List<ObjectEntry<?, ?, ?>>> gone = new TreeMap<>();
        byOrigin.forEach((origin, line) -> {
            if (isGone.test(origin) && line.all().size() <= MAX_SETTLED) {
                List<ObjectEntry<?, ?, ?>> objects = new ArrayList<>();
                line.forEachAbove(0, objects::add);
                gone.put(origin, objects);
            }
        });
        if (!gone.isEmpty()) {
            gone.keySet().forEach(byOrigin::remove);
            recent = null;
            settled = settled == null ? new SettledOrigins() : settled;
            settled.addAll(gone);
        }
    }

    /** Removes an object's event. */
    public void remove(ReplicaId origin, long event) {
        if (line(origin).remove(event)) {
            byOrigin.remove(origin);
            recent = null;
        }
    }

    /** Returns the objects that changed since a version, each once, by origin and then by event. Takes time for these, the deferred ones and the settled origins. */
    public List<ObjectEntry<?, ?, ?>> since(VersionVector seen) {
        Set<ObjectEntry<?, ?, ?>> changed = new LinkedHashSet<>();
        if (settled != null) {
            settled.forEach((origin, entry) -> {
                if (!changed.contains(entry) && entry.clock().contiguous(origin) > seen.get(origin)) {
                    changed.add(entry);
                }
            });
        }
        byOrigin.forEach((origin, line) -> line.forEachAbove(seen.get(origin), changed::add));
        return new ArrayList<>(changed);
    }

    /** Returns the number of entries, including the stale ones; for tests. */
    int size() {
        return byOrigin.values().stream().mapToInt(line -> line.all().size()).sum();
    }

    /** Returns the latest event of an origin on any object, 0 if there is none. */
    public long last(ReplicaId origin) {
        OriginEvents line = find(origin);
        return line == null ? 0 : line.last();
    }

    /** Passes on the latest event of an origin on each readable object, in ascending order, as far as it is above a number. */
    void forEachLatestAbove(ReplicaId origin, long number, LongConsumer action) {
        OriginEvents line = find(origin);
        if (line != null) {
            line.forEachAbove(number, entry -> {
                if (entry.isReadable()) {
                    action.accept(line.latest(entry));
                }
            });
        }
    }

    /** Returns a hash of the latest events of an origin on all objects, as far as they are above a number. */
    long hashAbove(ReplicaId origin, long number) {
        OriginEvents line = find(origin);
        return line == null ? 0 : line.hashAbove(number);
    }

    /** Returns the object whose latest event of an origin has this number. */
    @Nullable
    public ObjectEntry<?, ?, ?> at(ReplicaId origin, long event) {
        OriginEvents line = find(origin);
        ObjectEntry<?, ?, ?> entry = line == null ? null : line.all().get(event);
        return line != null && entry != null && line.isLatest(event, entry) ? entry : null;
    }
}
