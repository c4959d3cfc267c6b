// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.internal.SplitMix;
import org.crdt4j.replica.store.Received;

/**
 * Chooses and reads the versions by which the notes of the {@link ExpiryLog} say what their author had seen.
 *
 * <p>The clock of an object starts again when the empty object is dropped, so it can lack changes that the deleting replica had received
 * long before. Any version that covers the clock and that this replica has reached makes up for that. A page stores such a version once, and
 * the notes of all replicas refer to it until newer objects expire.
 */
final class SeenVersions {

    /* A version stays as long as the notes, so it must not grow with the number of devices. */
    private static final int MOST_ENTRIES = 64;

    /* no object of the application has such a name */
    private static final String KEYS = "\u0000seen/";

    /** A version in its short form, with the hash by which notes refer to it. */
    record Seen(String hash, VersionVector version) {

        /** Returns its key in a page. */
        String key() {
            return KEYS + hash;
        }
    }

    private final Received received;
    private Seen latest = new Seen("", VersionVector.empty());

    SeenVersions(Received received) {
        this.received = received;
    }

    /** Must be called with each new element of a page. */
    void added(String key, Object text) {
        if (key.startsWith(KEYS)) {
            VersionVector version = parse(text);
            if (!latest.version.covers(version)) {
                latest = new Seen(key.substring(KEYS.length()), version);
            }
        }
    }

    /** Returns the version for the notes on objects with these clocks; empty if it would be too large. */
    Optional<Seen> choose(List<VersionVector> clocks) {
        VersionVector own = received.shortVersion();
        if (own.size() > MOST_ENTRIES) {
            return Optional.empty();
        }
        VersionVector stored = received.complete(latest.version);
        if (received.version().covers(stored) && clocks.stream().allMatch(stored::covers)) {
            return Optional.of(latest);
        }
        long hash = own.toText().chars().asLongStream().reduce(0, (sum, letter) -> SplitMix.next(sum ^ letter));
        return Optional.of(new Seen(Long.toUnsignedString(hash, Character.MAX_RADIX), own));
    }

    /** Returns whether a dropped object had an event that is not among these. Otherwise a note with them needs no version. */
    boolean hasDroppedBeyond(VersionVector events) {
        return !events.covers(received.floor());
    }

    /** Returns a version that covers the events of the objects that were dropped here; empty if it would be too large. */
    VersionVector dropped() {
        return received.floor().size() > MOST_ENTRIES ? VersionVector.empty() : received.floor();
    }

    /** Returns the complete version that a page has under a hash; empty if it has none. */
    VersionVector read(DotMap<Object, DotMap<Object, DotSet>> page, String hash) {
        DotMap<Object, DotSet> texts = page.get(KEYS + hash);
        /* The repair after a restore rewrites a text. If another history has the original, only what both say is certain. */
        return texts == null
                ? VersionVector.empty()
                : texts.keys().stream()
                        .map(text -> received.complete(parse(text)))
                        .reduce(VersionVector::meet)
                        .orElse(VersionVector.empty());
    }

    private static VersionVector parse(Object text) {
        try {
            return VersionVector.parse(text.toString());
        } catch (CorruptDataException malformed) {
            return VersionVector.empty();
        }
    }
}
