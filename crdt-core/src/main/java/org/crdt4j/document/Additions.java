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

    /* finds the field that can show a concurrent deletion; without one, the edits add the outermost record */
    private Supplier<Optional<Field>> lasting = Optional::empty;
    private Optional<Field> witness = Optional.empty();
    private boolean isSearched;
    private boolean addsFields;
    private int updates;

    void ofNested(List<Place> places, boolean isAdded) {
        places.forEach(place -> nested.put(place.names(), isAdded));
    }

    /** Keeps the edits from adding the outermost record, given a way to find its {@linkplain Remainders#witnessIn witness}. */
    void ofEditedRecord(Supplier<Optional<Field>> lastingField) {
        lasting = lastingField;
    }

    /** Returns the number of edits so far that outlast a concurrent removal. */
    int updates() {
        return updates;
    }

    /** Returns the field that has to show a concurrent deletion, because the edits have added other fields. */
    Optional<Field> witness() {
        return addsFields ? witness : Optional.empty();
    }

    /** Returns the role of the dots that an edit gives to the field at a level of its path, or null if it gives none. */
    @Nullable
    KeyRole next(Document parent, Field field, List<String> path, int level, boolean isTouch) {
        updates++;
        boolean isAdded = !parent.hasDot(field);
        if (level < path.size() - 1) {
            isAdded = nested.isEmpty() ? isAdded : nested.getOrDefault(path.subList(0, level + 1), isAdded);
        } else {
            isAdded |= isTouch || level > 0 || !hasWitness();
        }
        if (isAdded && level == 0 && hasWitness()) {
            addsFields = true;
            return KeyRole.ADDED_LATER;
        }
        return isAdded ? KeyRole.WRITTEN : null;
    }

    private boolean hasWitness() {
        if (!isSearched) {
            witness = lasting.get();
            isSearched = true;
        }
        return witness.isPresent();
    }
}
