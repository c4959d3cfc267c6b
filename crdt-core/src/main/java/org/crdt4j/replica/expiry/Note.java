// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;

/**
 * What the {@link ExpiryLog} says about one event on one object.
 *
 * @param events a version that ends with that event. It has one entry, unless the repair after a restore has given a new replica ID to the
 *     later events of the author
 * @param clock the clock of the object when it expired; empty for {@link Kind#KEPT}
 * @param type the hash code of the name of the object's type, since two objects may have one name; 0 in the notes of version 0.3.0
 * @param facts the encoded {@link Facts}; empty in the notes of version 0.3.0
 */
record Note(Kind kind, VersionVector events, VersionVector clock, int type, String facts) {

    /** What the event has done. */
    enum Kind {
        /** It has deleted the object, whose content the facts list. */
        EXPIRED,
        /** It has copied or dropped the content that the facts list, or reports that the application has removed it. */
        KEPT,
        /** The form of {@link #EXPIRED} without facts, which releases up to 1.4.0 have stored. */
        DELETED,
        /** The form of {@link #KEPT} without facts, which releases up to 1.4.0 have stored. */
        REVIVED
    }

    boolean hasFacts() {
        return kind == Kind.EXPIRED || kind == Kind.KEPT;
    }

    boolean isDeletion() {
        return kind == Kind.EXPIRED || kind == Kind.DELETED;
    }

    ReplicaId author() {
        return Collections.max(events.origins(), Comparator.comparingLong(events::get));
    }

    /** Returns a version with only the event. */
    VersionVector event() {
        return events.size() == 1 ? events : VersionVector.of(author(), events.get(author()));
    }

    String toText() {
        String head = kind + " " + events.toText() + " " + clock.toText();
        return hasFacts() ? head + " " + Integer.toHexString(type) + " " + facts : head;
    }

    /** Returns the note of a text; empty if the text is malformed, or a note of a later release. */
    static Optional<Note> parse(Object text) {
        String[] parts = text.toString().split(" ", 5);
        if (parts.length != 3 && parts.length != 5) {
            return Optional.empty();
        }
        try {
            boolean hasFacts = parts.length == 5;
            Note note = new Note(
                    Kind.valueOf(parts[0]),
                    VersionVector.parse(parts[1]),
                    VersionVector.parse(parts[2]),
                    hasFacts ? Integer.parseUnsignedInt(parts[3], 16) : 0,
                    hasFacts ? parts[4] : "");
            return !note.events.isEmpty() && note.hasFacts() == hasFacts ? Optional.of(note) : Optional.empty();
        } catch (CorruptDataException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
