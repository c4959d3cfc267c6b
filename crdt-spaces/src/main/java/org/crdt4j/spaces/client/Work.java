// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * The description of changes that were set aside. The changes themselves are stored beside it.
 *
 * @param mark the name under which it is stored
 * @param generation of the space at the server; -1 if the device has never had an answer
 * @param base the version on which the changes were made
 * @param end the version to which they lead
 * @param place where they are
 * @param entries the events that they had in the queue, if a {@link Step} has taken them out of it
 */
record Work(
        String mark,
        String space,
        SyncReason reason,
        Instant time,
        int generation,
        VersionVector base,
        VersionVector end,
        Set<String> objects,
        Place place,
        CausalContext entries) {

    /* Format 2 adds the entries. Its held-back work may also have several pushes. */
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_ENTRIES = 2;

    /** Where the changes of some work are. */
    enum Place {
        /** They have left their space. */
        ASIDE,
        /** They are in their space, under an identity of their own, which uploads leave out until the server can take it. */
        HELD_BACK,
        /** They were held back, and the application has discarded them. They leave their space once the server has said that it lacks them. */
        DISCARDED
    }

    private static final List<Place> PLACES = List.of(Place.ASIDE, Place.HELD_BACK, Place.DISCARDED);

    boolean isHeldBack() {
        return place == Place.HELD_BACK;
    }

    boolean isDiscarded() {
        return place == Place.DISCARDED;
    }

    /** Returns the identity of work that is or was held back. */
    ReplicaId identity() {
        return end.origins().stream()
                .filter(origin -> end.get(origin) > base.get(origin))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the last event of that identity. */
    VersionVector lastEvent() {
        ReplicaId identity = identity();
        return VersionVector.of(identity, end.get(identity));
    }

    Work in(Place newPlace) {
        return new Work(mark, space, reason, time, generation, base, end, objects, newPlace, entries);
    }

    /** Whether it is sent when the user may write to its space again. */
    boolean awaitsAccess() {
        return reason.kind() == SyncReason.Kind.NO_ACCESS;
    }

    /** Returns this work as one that is not held back. */
    Work withReason(SyncReason newReason) {
        return new Work(mark, space, newReason, time, generation, base, end, objects, Place.ASIDE, entries);
    }

    byte[] toBytes() {
        Output out = new Output()
                .count(entries.isEmpty() ? FORMAT : FORMAT_WITH_ENTRIES)
                .text(space)
                .reason(reason);
        out.number(time.toEpochMilli()).count(generation + 1L);
        VersionDiff.between(VersionVector.empty(), base).write(out);
        VersionDiff.between(base, end).write(out);
        out.count(objects.size());
        objects.forEach(out::text);
        out.count(PLACES.indexOf(place));
        return (entries.isEmpty() ? out : out.events(entries)).toBytes();
    }

    static Work of(Store.Mark mark) {
        try {
            Input in = new Input(mark.value());
            long format = in.count();
            if (format == FORMAT || format == FORMAT_WITH_ENTRIES) {
                return read(mark.name(), in, mark.value().length, format == FORMAT_WITH_ENTRIES);
            }
        } catch (CorruptDataException damaged) { // reported below
        }
        throw new CorruptDataException("the work that was set aside as '" + mark.name()
                + "' is damaged, or was written by a newer version of crdt4j");
    }

    private static Work read(String mark, Input in, int size, boolean hasEntries) {
        String space = in.text(size);
        SyncReason reason = in.reason(size);
        Instant time = Instant.ofEpochMilli(in.number());
        int generation = in.count(Integer.MAX_VALUE) - 1;
        VersionVector base = VersionDiff.read(in).applyTo(VersionVector.empty());
        VersionVector end = VersionDiff.read(in).applyTo(base);
        Set<String> objects = new TreeSet<>();
        for (int left = in.count(size); left > 0; left--) {
            objects.add(in.text(size));
        }
        return new Work(
                mark,
                space,
                reason,
                time,
                generation,
                base,
                end,
                Collections.unmodifiableSet(objects),
                PLACES.get(in.count(PLACES.size() - 1)),
                hasEntries ? in.events() : CausalContext.empty());
    }
}
