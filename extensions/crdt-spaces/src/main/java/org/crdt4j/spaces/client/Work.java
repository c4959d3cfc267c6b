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
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * The description of changes that were set aside. The changes themselves are stored beside it.
 *
 * @param mark the name under which it is stored
 * @param generation of the space at the server; -1 if the device has never had an answer
 * @param base the version on which the changes were made
 * @param end the version to which they lead
 * @param place where they are
 * @param entries the events that they had in the queue, if a {@link ReissueStep} has taken them out of it
 * @param links null unless it is or was one of the {@link Originals}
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
        CausalContext entries,
        @Nullable Links links) {

    /**
     * The entries on which an original waits, by all events that they have had.
     *
     * @param rest what is left of it in the queue
     * @param removers the entries that have removed its other content
     */
    record Links(CausalContext rest, CausalContext removers) {}

    /* Format 2 adds the entries and the links. Its held-back work may also have several pushes. */
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_ENTRIES = 2;

    private static final char NUMBER = '#';

    /** Where the changes of some work are. */
    enum Place {
        /** They have left their space. */
        ASIDE,
        /** They are in their space, under a replica ID of their own, which uploads leave out until the server can take it. */
        HELD_BACK,
        /** They were held back, and the application has discarded them. They leave their space once the server has said that it lacks them. */
        DISCARDED,
        /** They are in their space without some of their content. The application does not see them; {@link Originals} explains that. */
        ORIGINAL
    }

    private static final List<Place> PLACES = List.of(Place.ASIDE, Place.HELD_BACK, Place.DISCARDED, Place.ORIGINAL);

    /** Returns the name of the mark for a piece with a number. Earlier releases have written only the id. */
    static String markOf(long number, String id) {
        return Secrets.SET_ASIDE + id + NUMBER + number;
    }

    /** Like the other form, for a part of a {@linkplain #series series}. */
    static String markOf(long number, String id, long series) {
        return Secrets.SET_ASIDE + id + NUMBER + series + NUMBER + number;
    }

    /** Returns the number of the first part of its {@link ListedWork}, or 0 if it cannot be joined with other work. */
    long series() {
        int start = mark.indexOf(NUMBER);
        int end = mark.lastIndexOf(NUMBER);
        return start == end ? 0 : Long.parseLong(mark.substring(start + 1, end));
    }

    boolean continuesSeries() {
        return series() > 0 && series() != number();
    }

    /** Returns what identifies it apart from its number. */
    String id() {
        int end = mark.indexOf(NUMBER);
        return mark.substring(Secrets.SET_ASIDE.length(), end < 0 ? mark.length() : end);
    }

    /** Returns its place among the pieces of the device, or 0 if it has none. Times cannot tell that, since they repeat and may go back. */
    long number() {
        int start = mark.lastIndexOf(NUMBER);
        return start < 0 ? 0 : Long.parseLong(mark.substring(start + 1));
    }

    boolean isHeldBack() {
        return place == Place.HELD_BACK;
    }

    boolean isDiscarded() {
        return place == Place.DISCARDED;
    }

    boolean isOriginal() {
        return place == Place.ORIGINAL;
    }

    /** Whether the application sees it. */
    boolean isListed() {
        return place == Place.ASIDE || isHeldBack();
    }

    /** Returns the replica ID of work that is or was held back. */
    ReplicaId replicaId() {
        return end.origins().stream()
                .filter(origin -> end.get(origin) > base.get(origin))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the last event of that replica ID. */
    VersionVector lastEvent() {
        ReplicaId replicaId = replicaId();
        return VersionVector.of(replicaId, end.get(replicaId));
    }

    /** Whether a version has its own events. A space that was fetched again after a restore may lack some of the earlier ones. */
    boolean isIn(VersionVector version) {
        return version.join(base).covers(end);
    }

    Work in(Place newPlace) {
        return new Work(mark, space, reason, time, generation, base, end, objects, newPlace, entries, links);
    }

    /** Returns this work with the reason for which the server cannot take it now. */
    Work heldBackFor(SyncReason newReason) {
        return new Work(mark, space, newReason, time, generation, base, end, objects, place, entries, links);
    }

    Work withLinks(Links newLinks) {
        return new Work(mark, space, reason, time, generation, base, end, objects, place, entries, newLinks);
    }

    /** Returns an original as work that a step has set aside, when it emptied some events. */
    Work setAside(SyncReason newReason, Instant now, CausalContext emptied) {
        return new Work(mark, space, newReason, now, generation, base, end, objects, Place.ASIDE, emptied, links);
    }

    /** Returns such work as an original again, because the log has lost that step. */
    Work asOriginal() {
        return asOriginalOf(CausalContext.empty());
    }

    /** Returns this work as an original that is deleted if one of some entries turns out to be waiting with its content. */
    Work asOriginalOf(CausalContext some) {
        return new Work(mark, space, reason, time, generation, base, end, objects, Place.ORIGINAL, some, links);
    }

    /** Whether it is sent when the user may write to its space again. */
    boolean awaitsAccess() {
        return reason.kind() == SyncReason.Kind.NO_ACCESS;
    }

    /** Returns this work as one that is not held back. */
    Work withReason(SyncReason newReason) {
        return new Work(mark, space, newReason, time, generation, base, end, objects, Place.ASIDE, entries, links);
    }

    byte[] toBytes() {
        boolean isPlain = entries.isEmpty() && links == null;
        Output out = new Output()
                .count(isPlain ? FORMAT : FORMAT_WITH_ENTRIES)
                .text(space)
                .reason(reason);
        out.number(time.toEpochMilli()).count(generation + 1L);
        VersionDiff.between(VersionVector.empty(), base).write(out);
        VersionDiff.between(base, end).write(out);
        out.count(objects.size());
        objects.forEach(out::text);
        out.count(PLACES.indexOf(place));
        if (!isPlain) {
            out.events(entries).count(links == null ? 0 : 1);
        }
        return (links == null ? out : out.events(links.rest).events(links.removers)).toBytes();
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
                hasEntries ? in.events() : CausalContext.empty(),
                hasEntries && in.count(1) == 1 ? new Links(in.events(), in.events()) : null);
    }
}
