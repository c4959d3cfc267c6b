// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/**
 * Which objects changed since a version: of each origin and object the latest event. Memory is bounded by objects, not by events.
 */
public final class ChangeIndex {

    /* When an object changes again, its number before stays for a while. It tells nothing any more, which the object's clock says, and goes with all that
     * are like it when there are as many of them as of the others. So noting a change takes no search. */

    private static final int FEW = 32;

    /** The events of one replica. */
    private static final class OriginEvents {

        final ReplicaId origin;
        final EventRuns events = new EventRuns();
        private int superseded;

        OriginEvents(ReplicaId origin) {
            this.origin = origin;
        }

        void put(long event, ObjectEntry<?, ?, ?> entry, boolean isAgain) {
            events.put(event, entry);
            if (isAgain && ++superseded > events.size() / 2 + FEW) {
                clean();
            }
        }

        /** Forgets an event; returns whether nothing is left. */
        boolean remove(long event) {
            events.remove(event);
            if (superseded >= events.size()) {
                clean();
            }
            return events.isEmpty();
        }

        private void clean() {
            events.retain(this::isLatest);
            superseded = 0;
        }

        long last() {
            long last = events.last();
            while (last > 0 && !isLatest(last, Objects.requireNonNull(events.get(last)))) {
                events.remove(last);
                superseded--;
                last = events.last();
            }
            return last;
        }

        boolean isLatest(long event, ObjectEntry<?, ?, ?> entry) {
            return entry.clock().contiguous(origin) == event;
        }
    }

    private final Map<ReplicaId, OriginEvents> byOrigin = new TreeMap<>();

    /* nearly always the next event is of the same replica */
    private @Nullable OriginEvents recent;

    private int searches;

    /** Notes an object's latest event of an origin, which is in its clock already, in place of the one before. */
    public void move(ReplicaId origin, long before, long after, ObjectEntry<?, ?, ?> entry) {
        line(origin).put(after, entry, before > 0);
    }

    private OriginEvents line(ReplicaId origin) {
        OriginEvents line = recent;
        if (line == null || !line.origin.equals(origin)) {
            line = byOrigin.computeIfAbsent(origin, OriginEvents::new);
            recent = line;
        }
        return line;
    }

    /** Forgets an object. */
    public void remove(ReplicaId origin, long event) {
        OriginEvents line = byOrigin.get(origin);
        if (line != null && line.remove(event)) {
            byOrigin.remove(origin);
            recent = null;
        }
    }

    /** The objects that changed since a version, each once, oldest event of the first origin first. Takes time for these objects only. */
    public List<ObjectEntry<?, ?, ?>> since(VersionVector seen) {
        List<ObjectEntry<?, ?, ?>> changed = new ArrayList<>();
        int search = ++searches;
        byOrigin.forEach((origin, line) -> line.events.forEachAbove(seen.get(origin), (event, entry) -> {
            if (line.isLatest(event, entry) && entry.isFoundFirstIn(search)) {
                changed.add(entry);
            }
        }));
        return changed;
    }

    /** The latest event of an origin that is on any object, 0 if there is none. */
    public long last(ReplicaId origin) {
        OriginEvents line = byOrigin.get(origin);
        return line == null ? 0 : line.last();
    }

    /** The object whose latest event of an origin has this number. */
    @Nullable
    public ObjectEntry<?, ?, ?> at(ReplicaId origin, long event) {
        OriginEvents line = byOrigin.get(origin);
        ObjectEntry<?, ?, ?> entry = line == null ? null : line.events.get(event);
        return line != null && entry != null && line.isLatest(event, entry) ? entry : null;
    }
}
