// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.map.MultiMap;
import org.crdt4j.replica.store.LocalIdentity;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.write.Updates;

/** The replicated record of which deletions were expiries, and of who has revived what they removed. */
final class ExpiryLog {

    /* A page is an internal multimap from the names of objects to notes. Its own name says until when it is kept, so it is deleted whole. */

    private static final String PAGES = "\u0000expired/";
    private static final String AFTER_PAGES = "\u0000expired0";
    private static final long SHORTEST_MILLIS = Duration.ofHours(1).toMillis();
    private static final int PAGES_PER_LIFETIME = 4;

    /** What a note says of its event. */
    enum Kind {
        DELETED,
        REVIVED
    }

    /**
     * A note on one object.
     *
     * @param event a version with the one event that has deleted or revived it
     * @param expired the clock of the object when it expired
     */
    record Note(String page, Kind kind, VersionVector event, VersionVector expired) {

        private String toText() {
            return kind + " " + event.toText() + " " + expired.toText();
        }
    }

    private final ObjectStore objects;
    private final LocalIdentity identity;
    private final Updates updates;
    private final InstantSource time;

    ExpiryLog(ObjectStore objects, LocalIdentity identity, Updates updates, InstantSource time) {
        this.objects = objects;
        this.identity = identity;
        this.updates = updates;
        this.time = time;
    }

    static boolean isPage(ObjectEntry<?, ?, ?> entry) {
        return entry.name().startsWith(PAGES);
    }

    /** Deletes objects. The notes come first, so a replica whose version covers a deletion has its note. */
    void expire(List<ObjectEntry<?, ?, ?>> entries, long lifetimeMillis) {
        if (entries.isEmpty()) {
            return;
        }
        long step = Math.max(SHORTEST_MILLIS, lifetimeMillis) / PAGES_PER_LIFETIME;
        String page = PAGES + (Math.max(0, time.millis()) / step + PAGES_PER_LIFETIME + 1) * step;
        long event = identity.lastEvent() + entries.size(); // each note and each deletion takes one number
        List<Map.Entry<String, Note>> notes = new ArrayList<>();
        for (ObjectEntry<?, ?, ?> entry : entries) {
            VersionVector deletion = VersionVector.of(identity.id(), ++event);
            notes.add(Map.entry(
                    entry.name(),
                    new Note(page, Kind.DELETED, deletion, entry.clock().vector())));
        }
        write(page, notes);
        entries.forEach(updates::delete);
    }

    /** Notes that the latest event of this replica has revived what a deletion removed. */
    void revived(String name, Note deletion) {
        VersionVector event = VersionVector.of(identity.id(), identity.lastEvent());
        write(deletion.page, List.of(Map.entry(name, new Note(deletion.page, Kind.REVIVED, event, deletion.expired))));
    }

    private void write(String page, List<Map.Entry<String, Note>> notes) {
        var type = MultiMap.<String, String>type();
        ObjectEntry<?, ?, ?> present = objects.get(page);
        updates.update(
                present == null ? objects.prepare(page, type) : present.as(type),
                map -> notes.forEach(
                        note -> map.put(note.getKey(), note.getValue().toText())));
    }

    /** Returns the notes of one kind on an object. */
    List<Note> notes(String name, Kind kind) {
        List<Note> notes = new ArrayList<>(0);
        for (ObjectEntry<?, ?, ?> page : objects.between(PAGES, AFTER_PAGES)) {
            List<?> texts =
                    page.hold(live -> live instanceof MultiMap<?, ?> map ? List.copyOf(map.get(name)) : List.of());
            texts.forEach(text -> parse(page.name(), kind, text.toString()).ifPresent(notes::add));
        }
        return notes;
    }

    /* a later release may have added other notes */
    private static Optional<Note> parse(String page, Kind kind, String text) {
        String[] parts = text.split(" ", -1);
        try {
            return parts.length == 3 && parts[0].equals(kind.name())
                    ? latestEvent(VersionVector.parse(parts[1]))
                            .map(event -> new Note(page, kind, event, VersionVector.parse(parts[2])))
                    : Optional.empty();
        } catch (CorruptDataException malformed) {
            return Optional.empty();
        }
    }

    /* The repair after a restore splits the version of an event: the old identity keeps the earlier numbers. */
    private static Optional<VersionVector> latestEvent(VersionVector version) {
        return version.origins().stream()
                .max(Comparator.comparingLong(version::get))
                .map(origin -> VersionVector.of(origin, version.get(origin)));
    }

    /** Deletes the pages whose time is over. */
    void dropOldPages() {
        objects.between(PAGES, AFTER_PAGES).stream()
                .filter(page -> page.crdt() instanceof MultiMap<?, ?> && !page.isEmpty() && isOver(page.name()))
                .toList()
                .forEach(updates::delete);
    }

    private boolean isOver(String page) {
        try {
            return Long.parseLong(page.substring(PAGES.length())) <= time.millis();
        } catch (NumberFormatException ofALaterRelease) {
            return false;
        }
    }
}
