// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private @Nullable Field lasting;
    private boolean hasAddedLater;
    private int updates;

    void ofNested(List<Place> places, boolean isAdded) {
        places.forEach(place -> nested.put(place.names(), isAdded));
    }

    /** Sets how the outermost record is written, given a field that only a deletion removes. */
    void ofOutermost(boolean leavesWholeRecord, @Nullable Field lastingField) {
        isWhole = leavesWholeRecord;
        lasting = lastingField;
    }

    /** Returns the number of edits so far that outlast a concurrent removal. */
    int updates() {
        return updates;
    }

    /** Returns the field that has to show a concurrent deletion, because the edits have added other fields. */
    Optional<Field> witness() {
        return Optional.ofNullable(hasAddedLater ? lasting : null);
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
        boolean isLater = isAdded && level == 0 && lasting != null;
        hasAddedLater |= isLater;
        return isLater ? KeyRole.ADDED_LATER : isAdded ? KeyRole.WRITTEN : null;
    }

    /* A collection, a text or a flag that is changed by path stays beside a removal even when it is empty. */
    private static boolean needsDot(Document parent, Field field) {
        return parent.hasOneField() || !(field.kind().isRegister() || field.kind() == Kind.COUNTER);
    }
}
