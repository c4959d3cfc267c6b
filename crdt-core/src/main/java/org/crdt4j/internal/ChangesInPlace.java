// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changed {@link Twins} in the values of a record, and puts the stored content in their place. A write compares two records, so it
 * would miss a change of a twin that both share. The search allocates nothing for an unchanged twin. For one write.
 */
@SuppressWarnings("ReferenceEquality") // an unchanged part is returned as it is
public final class ChangesInPlace {

    private final Registrations classes;
    private final Edits edits;

    /* the form whose twins are compared with what it has last stored; null to compare twins with their originals */
    private final @Nullable Form form;

    private final boolean areMadeByUpdate;
    private boolean hasAskedGetters;

    /**
     * The earlier record of a write may be older than the document.
     *
     * @param document the twins of the document that is written
     * @param present reads its record, or gives null
     */
    private record Form(Twins document, Supplier<@Nullable Object> present) {}

    /* the originals of the present record by their fingerprints; null until one is needed */
    private @Nullable Map<Long, Object> presentOriginals;

    private ChangesInPlace(Registrations classes, @Nullable Form form, boolean areMadeByUpdate) {
        this.classes = classes;
        this.edits = new Edits(classes, true) {
            @Override
            void noteGetters() {
                hasAskedGetters = true;
            }
        };
        this.form = form;
        this.areMadeByUpdate = areMadeByUpdate;
    }

    /** Returns a search for all changes in a record that has just been read. */
    public static ChangesInPlace sinceRead(Registrations classes) {
        return new ChangesInPlace(classes, null, false);
    }

    /** Like {@link #sinceRead}, after the function of an update. Its changes are no edits of the other holders of these twins. */
    public static ChangesInPlace byUpdate(Registrations classes) {
        return new ChangesInPlace(classes, null, true);
    }

    /**
     * Returns a search for the changes that a document has not stored yet, in a record that the application has kept.
     *
     * @param present reads the record of the document, or gives null
     */
    public static ChangesInPlace unsavedIn(Twins document, Supplier<@Nullable Object> present, Registrations classes) {
        return new ChangesInPlace(classes, new Form(document, present), false);
    }

    /** Returns whether the application has changed a value in place since it first wrote or read it. */
    public static boolean wasChanged(Object value, Registrations classes) {
        Pair pair = PairTable.ALL.ofTwin(value);
        return pair != null && sinceRead(classes).earlierContentOf(value, pair) != null;
    }

    /** Returns the original of a twin that was only looked at, whose {@code equals} may notice that. Any other value stays. */
    public static Object withoutTracesOfLooking(Object value, Registrations classes) {
        Pair pair = PairTable.ALL.ofTwin(value);
        Object original = pair == null ? null : KeptValue.valueOf(pair.original());
        if (original == null
                || original.equals(value)
                || !Edits.ofTwins(classes).areSame(original, value)) {
            return value;
        }
        /* An element that equals none of its copies is stored itself. */
        return ValueCopier.copyOf(original, classes).equals(original) ? original : value;
    }

    /** Returns a value with the stored content in the place of each changed twin, or the value itself if it has none. */
    public Object undone(Object value) {
        if (!hasChangedTwin(value, 0)) {
            return value;
        }
        return new ValueCopier(classes, ValueCopier.Purpose.REPLACE) {
            @Override
            Object replacementOf(Object part, boolean isGeneral) throws ReflectiveOperationException {
                Pair pair = PairTable.ALL.ofTwin(part);
                if (pair == null) {
                    return mayHoldTwins(part) ? super.replacementOf(part, false) : part;
                }
                Object earlier = earlierContentOf(part, pair);
                if (earlier != null) {
                    announce(part);
                }
                return earlier == null ? part : earlier;
            }
        }.whole(value, false);
    }

    /* Another document may show only a part of the twin. */
    private void announce(Object twin) {
        Pieces.forEach(
                twin,
                piece -> {
                    Pair pair = PairTable.ALL.ofTwin(piece);
                    if (pair != null && (piece == twin || earlierContentOf(piece, pair) != null)) {
                        boolean isNewChange = !pair.isAnnounced();
                        pair.announceChange();
                        if (areMadeByUpdate && isNewChange) {
                            pair.noteNoEdit(ValueCopier.contentOf(piece, classes));
                        }
                    }
                },
                0);
    }

    private static boolean mayHoldTwins(Object value) {
        return value instanceof Optional
                || CollectionClasses.isContainer(value.getClass())
                || RecordType.describes(value.getClass());
    }

    /* A value that is nested too deep ends the search, and is left to the copier. */
    private boolean hasChangedTwin(@Nullable Object value, int depth) {
        if (value == null || Mutability.of(value) == Mutability.IMMUTABLE) {
            return false;
        }
        Pair pair = PairTable.ALL.ofTwin(value);
        if (pair != null) {
            return earlierContentOf(value, pair) != null;
        }
        return depth > Contents.MAX_DEPTH || (mayHoldTwins(value) && holdsChangedTwin(value, depth + 1));
    }

    private boolean holdsChangedTwin(Object holder, int depth) {
        if (holder instanceof Optional<?> optional) {
            return hasChangedTwin(optional.orElse(null), depth);
        } else if (holder instanceof Map<?, ?> map) {
            return mapHoldsChangedTwin(map, depth);
        }
        Collection<?> pieces = holder instanceof Collection<?> elements ? elements : Contents.piecesOf(holder);
        if (pieces instanceof List<?> list && pieces instanceof RandomAccess) {
            for (int index = 0; index < list.size(); index++) {
                if (hasChangedTwin(list.get(index), depth)) {
                    return true;
                }
            }
            return false;
        }
        for (Object piece : pieces) {
            if (hasChangedTwin(piece, depth)) {
                return true;
            }
        }
        return false;
    }

    /* The entry set of an unmodifiable map would wrap each entry. */
    private boolean mapHoldsChangedTwin(Map<?, ?> map, int depth) {
        boolean[] found = {false};
        map.forEach((key, value) -> found[0] = found[0] || hasChangedTwin(key, depth) || hasChangedTwin(value, depth));
        return found[0];
    }

    /* Returns null if the twin counts as unchanged. */
    private @Nullable Object earlierContentOf(Object twin, Pair pair) {
        Object kept = form == null ? pair.original() : pair.lastStoredIn(form.document);
        Object earlier = KeptValue.valueOf(kept);
        if (earlier == null) {
            earlier = form == null ? null : recovered(twin, pair, KeptValue.fingerprintOf(kept), form);
        } else if (form == null && pair.isAnnounced()) {
            return earlier;
        }
        Object noEdit = pair.history().noEdit();
        if (earlier == null || (noEdit != null && hasContent(twin, noEdit))) {
            return null;
        }
        hasAskedGetters = false;
        if (!edits.areSame(earlier, twin)) {
            return earlier;
        } else if (hasAskedGetters && !pair.isAnnounced()) {
            Object lookedAt = ValueCopier.contentOf(twin, classes);
            if (edits.areSame(earlier, lookedAt)) { // another thread may have edited the twin since
                pair.noteNoEdit(lookedAt);
            }
        }
        return null;
    }

    private boolean hasContent(Object twin, Object kept) {
        Object content = KeptValue.valueOf(kept);
        return content == null
                ? Pieces.fingerprintOf(twin) == KeptValue.fingerprintOf(kept)
                : edits.areSame(content, twin);
    }

    /* The replica of this twin was closed. If the document still has the content that the twin had, that takes the place of the original. */
    private @Nullable Object recovered(Object twin, Pair pair, long fingerprint, Form target) {
        if (Pieces.fingerprintOf(twin) == fingerprint) {
            return null;
        }
        if (presentOriginals == null) {
            presentOriginals = originalsIn(target.present.get());
        }
        Object found = presentOriginals.get(fingerprint);
        if (found != null) {
            pair.noteRecovered(KeptValue.of(found, classes), target.document);
        }
        return found;
    }

    private static Map<Long, Object> originalsIn(@Nullable Object record) {
        Map<Long, Object> originals = new HashMap<>();
        Pieces.forEach(
                record,
                piece -> {
                    Pair pair = PairTable.ALL.ofTwin(piece);
                    Object original = pair == null ? null : KeptValue.valueOf(pair.original());
                    if (original != null) {
                        originals.put(Pieces.fingerprintOf(original), original);
                    }
                },
                0);
        return originals;
    }
}
