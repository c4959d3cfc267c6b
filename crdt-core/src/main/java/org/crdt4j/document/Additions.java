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

    /* null unless the edits leave only a part of the outermost record */
    private @Nullable Supplier<Optional<Field>> witnessSearch;
    private Optional<Field> witness = Optional.empty();
    private boolean hasNestedEdit;
    private boolean followsDeletion;
    private int updates;

    void ofNested(List<Place> places, boolean isAdded) {
        places.forEach(place -> nested.put(place.names(), isAdded));
    }

    /** Keeps the edits from adding the outermost record, given a way to find its {@linkplain Remainders#witnessIn witness}. */
    void ofEditedRecord(Supplier<Optional<Field>> search) {
        witnessSearch = search;
    }

    /** Keeps the edits from adding any field of the outermost record, which has been deleted. */
    void ofDeletedRecord() {
        followsDeletion = true;
    }

    /** Returns the number of edits so far that outlast a concurrent removal. */
    int updates() {
        return updates;
    }

    /** Returns the field that has to show a concurrent deletion, because the edits have added other fields or changed nested parts. */
    Optional<Field> witnessIn(Document root, boolean hasOtherMark) {
        return witness.isEmpty() && hasNestedEdit && !hasOtherMark && witnessSearch != null
                ? Deletions.witnessIn(root).or(witnessSearch)
                : witness;
    }

    /** Returns the role of the dots that an edit gives to the field at a level of its path, or null if it gives none. */
    @Nullable
    KeyRole next(Document parent, Field field, List<String> path, int level, boolean isTouch) {
        updates++;
        hasNestedEdit |= level > 0;
        if (followsDeletion && level == 0) {
            return null;
        }
        boolean isAdded = !parent.hasDot(field);
        if (level < path.size() - 1) {
            isAdded = nested.isEmpty() ? isAdded : nested.getOrDefault(path.subList(0, level + 1), isAdded);
            isAdded |= level == 0 && witnessSearch == null && isListOfWholeRecord(parent, path);
        } else {
            isAdded |= isTouch || level > 0 || witnessSearch == null;
        }
        if (isAdded && level == 0 && witnessSearch != null) {
            witness = witness.or(witnessSearch);
            return witness.isPresent() ? KeyRole.ADDED_LATER : KeyRole.WRITTEN;
        }
        return isAdded ? KeyRole.WRITTEN : null;
    }

    /* The edit of a single item does not know the outermost record. That stays whole if it has no register to lose. */
    private static boolean isListOfWholeRecord(Document root, List<String> path) {
        return path.get(1).equals(StoredItems.ORDER.name())
                && Deletions.witnessIn(root).isEmpty();
    }
}
