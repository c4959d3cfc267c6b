// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import java.util.Optional;
import org.crdt4j.internal.Contents;

/**
 * Recognises what the removal of a record leaves beside a concurrent edit.
 *
 * <p>Only the edited fields are left then, and an instance that is older than some components of its class lacks fields too. To tell these
 * apart, an edit also touches one unchanged field that no write of the record can clear. That field outlasts a concurrent removal as an empty
 * field, which every release reads as absent. A record without such an empty field is never taken for a remainder.
 *
 * @param policy maps the record
 */
record RemovalMarks(Policy<?> policy) {

    /**
     * Lets the edits of a record touch an unchanged field, unless they only remove something.
     *
     * @param first the index of the first of its edits
     */
    void add(Document root, List<List<String>> paths, Object before, Object after, List<Runnable> edits, int first) {
        if (Place.documentsAt(root, paths).stream().anyMatch(StoredItems::isItem)) {
            return; // an item has a mark of its own
        }
        boolean isRoot = paths.get(0).isEmpty();
        for (Component component : policy.components()) {
            boolean fits = !isRoot && component.isNeverCleared();
            if (!(fits || component.lacksDefault()) || !Contents.areSame(component.get(before), component.get(after))) {
                continue;
            }
            Kind kind = component.field().kind();
            List<Place> places = Place.all(root, paths, component.storedNames());
            Optional<Place> stored =
                    places.stream().filter(place -> place.has(kind)).findFirst();
            boolean isWrittenNow = stored.isEmpty() && component.mayBeDefault(component.get(after));
            if (!isWrittenNow && (fits || new NeededValues(policy).isNeeded(component, after))) {
                touchAfterUpdates(stored.orElse(places.get(0)), kind, edits, first);
                return;
            }
        }
    }

    private static void touchAfterUpdates(Place place, Kind kind, List<Runnable> edits, int first) {
        Document root = place.document();
        int[] earlierUpdates = new int[1];
        edits.add(first, () -> earlierUpdates[0] = root.updates());
        edits.add(() -> {
            if (root.updates() != earlierUpdates[0]) {
                place.touch(kind);
            }
        });
    }

    /** Returns whether a record that its constructor accepts is a remainder. */
    boolean areIn(List<Document> documents) {
        for (Component component : policy.components()) {
            if (component.isNeverCleared()
                    ? component.field().isEmptyIn(documents, component.storedNames())
                    : isInNested(component, documents)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInNested(Component component, List<Document> documents) {
        List<Document> nested = component.isRecord() && !component.mayBeHidden()
                ? FieldForm.documentsIn(documents, component.storedNames())
                : List.of();
        return !nested.isEmpty() && new RemovalMarks(component.nested()).areIn(nested);
    }

    /** Returns whether a record that its constructor refuses is a remainder, given the values of its components. */
    boolean areInRefused(List<Document> documents, List<?> values) {
        for (int index = 0; index < values.size(); index++) {
            Component component = policy.components().get(index);
            boolean mayBeNeeded =
                    component.isRecord() ? values.get(index) instanceof Refused : component.lacksDefault();
            if (Refused.isRemainder(values.get(index))
                    || (mayBeNeeded && component.field().isEmptyIn(documents, component.storedNames()))) {
                return true;
            }
        }
        return areIn(documents);
    }
}
