// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.crdt4j.map.KeyRole;
import org.jspecify.annotations.Nullable;

/**
 * Decides which fields get a dot from the edits of one write. A removal takes the dots that its author had seen, so a field that was only
 * edited beside it is left without one. That is how {@link Remainders} recognises a removal. Not thread-safe.
 */
final class Additions {

    /* whether the edits add a nested document again, by its path; other documents get a dot if they have none */
    private final Map<List<String>, Boolean> nested = new HashMap<>();

    /* whether the write leaves a whole outermost record; null if that record is not known */
    private @Nullable Boolean isWhole;
    private Supplier<Optional<Field>> lasting = Optional::empty;
    private Optional<Field> witness = Optional.empty();
    private int updates;

    void ofNested(List<Place> places, boolean isAdded) {
        places.forEach(place -> nested.put(place.names(), isAdded));
    }

    /** Lets the edits add the outermost record, because they leave it whole beside a deletion. */
    void ofWholeRecord() {
        isWhole = true;
    }

    /** Keeps the edits from adding the outermost record, given a way to find a field that only a deletion removes. */
    void ofEditedRecord(Supplier<Optional<Field>> lastingField) {
        isWhole = false;
        lasting = lastingField;
    }

    /** Returns the number of edits so far that outlast a concurrent removal. */
    int updates() {
        return updates;
    }

    /** Returns the field that has to show a concurrent deletion, because the edits have added other fields. */
    Optional<Field> witness() {
        return witness;
    }

    /** Returns the role of the dots that an edit gives to the field at a level of its path, or null if it gives none. */
    @Nullable
    KeyRole next(Document parent, Field field, List<String> path, int level, boolean isTouch) {
        updates++;
        boolean isAdded = !parent.hasDot(field);
        if (level < path.size() - 1) {
            isAdded = nested.isEmpty() ? isAdded : nested.getOrDefault(path.subList(0, level + 1), isAdded);
        } else {
            isAdded |= isTouch || level > 0 || (isWhole != null ? isWhole : needsDot(parent, field));
        }
        if (isAdded && level == 0) {
            witness = witness.or(lasting);
        }
        return !isAdded ? null : level == 0 && witness.isPresent() ? KeyRole.ADDED_LATER : KeyRole.WRITTEN;
    }

    /* A collection, a text or a flag that is changed by path stays beside a removal even when it is empty. */
    private static boolean needsDot(Document parent, Field field) {
        return parent.hasOneField() || !(field.kind().isRegister() || field.kind() == Kind.COUNTER);
    }
}
