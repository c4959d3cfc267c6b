// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Writes a nested record that may be absent, so that it is whole or hidden after a concurrent removal.
 *
 * <p>Only the addition of a nested document puts a dot on its own field, and an edit within it does not. A removal takes that dot away even
 * if it is concurrent with an edit, so a document without one is a {@linkplain Document#isRemainder remainder}. That depends neither on the
 * class of the record nor on which of its fields are stored, and every release reads the same fields.
 *
 * @param form the form of the record's field
 * @param places the places where it can be stored
 */
record OptionalRecord(FieldForm form, List<Place> places) {

    /**
     * Adds the edits that change the record.
     *
     * @param before the record as it was read, null if it was absent or hidden
     * @throws IllegalStateException if a hidden record {@linkplain NeededValues has to be kept}
     */
    void compare(@Nullable Object before, Object after, List<Runnable> edits) {
        if (before == null) {
            add(after, edits);
            return;
        }
        Document root = places.get(0).document();
        List<Document> stored = Place.documentsAt(root, Place.pathsOf(places));
        int first = edits.size();
        if (!stored.stream().allMatch(Document::isRemainder)) {
            form.compare(places, before, after, edits);
            if (replacesAll(form.nested(), stored, before, after)) {
                root.addAfterUpdates(edits, first, this::addAgain);
            }
        } else if (places.stream().anyMatch(place -> place.has(Kind.REGISTER))) {
            form.compare(places, before, after, edits); // a type argument may be stored whole
        } else if (changesAll(before, after) || root.comparedCopy().isCurrent()) {
            add(after, edits); // in the second case, a constructor has supplied the record that was read
        } else {
            List<Runnable> late = new ArrayList<>();
            form.compare(places, before, after, late);
            edits.add(() -> root.editRemoved(places.get(0), late));
        }
    }

    private void add(Object record, List<Runnable> edits) {
        if (!replacesHidden(record, edits)) {
            form.compare(places, null, record, edits);
        }
    }

    private void addAgain() {
        places.stream().filter(place -> place.has(Kind.DOCUMENT)).forEach(place -> place.touch(Kind.DOCUMENT));
    }

    private boolean changesAll(Object before, Object after) {
        return form.nested().components().stream()
                .allMatch(component ->
                        component.contentIn(after) == null || replaces(component, List.of(), before, after));
    }

    /* Returns whether a write leaves nothing of the stored content. The record is then whole beside any removal. */
    private static boolean replacesAll(Policy<?> policy, List<Document> stored, Object before, Object after) {
        for (Document document : stored) {
            for (Field field : document.keys()) {
                boolean isReplaced = Copies.isNote(field)
                        || document.field(field).filter(CausalCrdt::isVacant).isPresent()
                        || policy.components().stream()
                                .filter(component -> component.storedNames().contains(field.name()))
                                .anyMatch(component -> replaces(component, stored, before, after));
                if (!isReplaced) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean replaces(Component component, List<Document> stored, Object before, Object after) {
        Object old = component.contentIn(before);
        Object now = component.contentIn(after);
        if (component.isRecord() && old != null && now != null) {
            List<Document> nested = FieldForm.documentsIn(stored, component.storedNames());
            return !Contents.areSame(old, now) && replacesAll(component.nested(), nested, old, now);
        }
        Kind kind = component.field().kind();
        boolean isAssigned = kind == Kind.REGISTER || kind == Kind.FLAG || kind == Kind.MULTI_VALUE || now == null;
        return isAssigned && !Contents.areSame(old, now);
    }

    /** Returns whether the field has a hidden record, and if so adds the edits that put a new record in its place. */
    boolean replacesHidden(Object record, List<Runnable> edits) {
        if (!(form.read(places).orElse(null) instanceof Refused hidden)) {
            return false;
        }
        if (!hidden.isRemainder()) {
            new NeededValues(form.nested()).checkReplaceable(places.get(0), hidden, record);
            form.document(places, hidden, record, edits);
            return true;
        }
        form.document(places, null, record, new ArrayList<>()); // only checks, since the edits depend on what is stored
        edits.add(() -> {
            places.forEach(place -> place.removeOnly(Kind.DOCUMENT));
            List<Runnable> afterRemoval = new ArrayList<>();
            form.document(places, null, record, afterRemoval);
            afterRemoval.forEach(Runnable::run);
        });
        return true;
    }
}
