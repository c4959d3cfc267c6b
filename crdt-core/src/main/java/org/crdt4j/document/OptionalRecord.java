// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a nested record that may be absent, by the rule of {@link Remainders}.
 *
 * @param form the form of the record's field
 * @param places the places where it can be stored
 */
record OptionalRecord(FieldForm form, List<Place> places) {

    /**
     * Adds the edits that change the record. If it has been removed since it was read, they count as concurrent with that removal.
     *
     * @param before the record as it was read, null if it was absent or hidden
     * @throws IllegalStateException if a hidden record {@linkplain NeededValues has to be kept}
     */
    void compare(@Nullable Object before, Object after, WritePlan plan) {
        List<Document> stored = Place.documentsAt(plan.root, Place.pathsOf(places));
        boolean isRemoved = Remainders.areRemoved(stored);
        Read present = before == null || isRemoved ? form.read(places) : new Read.Value(before);
        if (before == null || (present.orNull() == null && plan.isCurrent())) {
            add(present, after, plan); // in the second case, a constructor has supplied the record that was read
            return;
        }
        form.compare(places, before, after, plan);
        Remainders rule = new Remainders(form.nested());
        if (isRemoved && !stored.isEmpty() && present.orNull() != null) {
            plan.add(() -> rule.rewriteRegisters(plan.root, Place.pathsOf(places)));
            plan.add(() -> places.get(0).touch(Kind.DOCUMENT));
        } else if (rule.leftBy(isRemoved ? List.of() : stored, new Read.Value(before), after)
                .isPresent()) {
            plan.additions.ofNested(places, true);
        } else if (isRemoved) {
            plan.additions.ofNested(places, false);
        }
    }

    /** Adds the edits that put a new record in the place of what is stored. One that has arrived since merges like a concurrent addition. */
    void add(Read present, Object record, WritePlan plan) {
        if (present instanceof Read.Refused hidden) {
            new NeededValues(form.nested()).checkReplaceable(places.get(0), hidden, record, plan);
            form.nested().compare(Place.pathsOf(places), hidden, record, plan);
        } else if (present == Read.None.REMOVED) {
            plan.afterRemoval(
                    () -> places.forEach(place -> place.removeOnly(Kind.DOCUMENT)),
                    rest -> form.document(places, null, record, rest));
        } else {
            form.compare(places, null, record, plan);
        }
    }
}
