// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.internal.Contents;

/**
 * Recognises what the deletion of a document leaves of its outermost record beside a concurrent edit, if the constructor refuses it. That
 * record has no field of its own, so it lacks the mark of an {@link OptionalRecord}.
 *
 * <p>Only the edited fields are left then, and an instance that is older than some components of its class lacks fields too. To tell these
 * apart, an edit also touches one unchanged field that the constructor needs. That field outlasts a concurrent removal as an empty field,
 * which every release reads as absent. A record without such an empty field is never taken for a remainder.
 *
 * <p>A record that its constructor accepts is never taken for one either. Another version can write the same fields as a whole record, since it
 * leaves out zeros or lacks a component.
 *
 * @param policy maps the record
 */
record RemovalMarks(Policy<?> policy) {

    private record Candidate(Component component, Place place, HybridTimestamp written) {}

    /**
     * Lets the edits of a record touch an unchanged field, unless they only remove something. It is the needed field that was written first,
     * because a removal does not empty those that were edited beside it.
     *
     * @param first the index of the first of its edits
     */
    void add(Document root, Object before, Object after, List<Runnable> edits, int first) {
        List<Candidate> candidates = new ArrayList<>();
        for (Component component : policy.components()) {
            if (!component.lacksDefault() || !Contents.areSame(component.get(before), component.get(after))) {
                continue;
            }
            Kind kind = component.field().kind();
            List<Place> places = Place.all(root, List.of(List.of()), component.storedNames());
            Optional<Place> stored =
                    places.stream().filter(place -> place.has(kind)).findFirst();
            boolean isWrittenNow = stored.isEmpty() && component.mayBeDefault(component.get(after));
            if (!isWrittenNow) {
                Place place = stored.orElse(places.get(0));
                candidates.add(new Candidate(
                        component,
                        place,
                        place.live(Kind.REGISTER).map(SplitField::timeOf).orElse(HybridTimestamp.ZERO)));
            }
        }
        candidates.sort(Comparator.comparing(Candidate::written));
        for (Candidate candidate : candidates) {
            if (new NeededValues(policy).isNeeded(candidate.component, after)) {
                root.addAfterUpdates(
                        edits,
                        first,
                        () -> candidate.place.touch(candidate.component.field().kind()));
                return;
            }
        }
    }

    /** Returns whether a record that its constructor refuses is a remainder, given the values of its components. */
    boolean areIn(List<Document> documents, List<?> values) {
        for (int index = 0; index < values.size(); index++) {
            Component component = policy.components().get(index);
            boolean mayBeNeeded =
                    component.isRecord() ? values.get(index) instanceof Refused : component.lacksDefault();
            if (Refused.isRemainder(values.get(index))
                    || (mayBeNeeded && component.field().isEmptyIn(documents, component.storedNames()))) {
                return true;
            }
        }
        return false;
    }
}
