// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Turns the edit of a value that a constructor has corrected into an edit of the stored value.
 *
 * @param extent how much of the correction is stored too
 * @param isCurrent whether the constructor still shows what the author of the edit has seen
 * @param subject names the component and its document in a refusal
 */
@SuppressWarnings("ReferenceEquality") // a component is one object
record Rebase(Extent extent, boolean isCurrent, String subject) {

    /** How much of a correction is stored, from the least to the most. What the constructor has hidden always stays. */
    enum Extent {
        NOTHING,
        ORDER,
        VALUES
    }

    /**
     * Rebases the edit of a field.
     *
     * @param view returns what the constructor shows for a stored value, or null if it refuses that
     */
    Rebased of(
            FieldForm form,
            @Nullable Object stored,
            @Nullable Object shown,
            @Nullable Object edited,
            UnaryOperator<@Nullable Object> view) {
        if (Contents.areSame(stored, shown)) {
            return Rebased.asGiven(shown, edited);
        } else if (stored == null || shown == null || edited == null) {
            return ofWhole(form, stored, shown, edited);
        } else if (form.compound() instanceof FormerRegister former) {
            return of(former.declared(), stored, shown, edited, view);
        }
        return switch (form.kind()) {
            case REGISTER, FLAG -> ofWhole(form, stored, shown, edited);
            case COUNTER, MULTI_VALUE -> Rebased.asGiven(shown, edited); // a write finds the stored count itself
            case TEXT, RICH_TEXT -> new RebasedText(this, (String) stored, view).of((String) shown, (String) edited);
            case SET, LIST, MOVABLE_LIST, DOCUMENT ->
                form.holdsRecord()
                        ? ofRecord(form.nested(), stored, shown, edited, view)
                        : RebasedItems.of(this, CollectionItems.of(form), stored, shown, edited, view);
        };
    }

    /** Returns the exception for an edit whose stored counterpart cannot be found. */
    IllegalStateException refusal() {
        return new IllegalStateException("the constructor shows " + subject + " in such a way that the stored content"
                + " behind this edit cannot be found, so nothing was written. Make the change by its path or in JSON");
    }

    private Rebased ofWhole(FieldForm form, @Nullable Object stored, @Nullable Object shown, @Nullable Object edited) {
        if (shown == null && edited == null && !form.kind().isRegister()) {
            return Rebased.asGiven(null, null); // a record or a collection that the constructor has hidden stays
        } else if (Contents.areSame(shown, edited)) {
            return extent == Extent.VALUES ? new Rebased(stored, edited, edited) : new Rebased(shown, edited, stored);
        }
        /* A new record would otherwise be merged with the one that the constructor has left out. */
        return Rebased.asGiven(isCurrent && shown == null && form.holdsRecord() ? stored : shown, edited);
    }

    private Rebased ofRecord(
            Policy<?> policy, Object stored, Object shown, Object edited, UnaryOperator<@Nullable Object> view) {
        List<Rebased> parts = new ArrayList<>();
        for (Component component : policy.components()) {
            parts.add(of(
                    component.field(),
                    component.contentIn(stored),
                    component.contentIn(shown),
                    component.contentIn(edited),
                    content -> {
                        Object record = recordOf(policy, any -> any == component ? content : any.contentIn(shown));
                        Object seen = record == null ? null : view.apply(record);
                        return seen == null ? null : component.contentIn(seen);
                    }));
        }
        Function<Component, Rebased> partOf =
                any -> parts.get(policy.components().indexOf(any));
        Object before = recordOf(policy, any -> partOf.apply(any).before());
        Object after = recordOf(policy, any -> partOf.apply(any).after());
        Object result = recordOf(policy, any -> partOf.apply(any).result());
        return before == null || after == null || result == null
                ? Rebased.asGiven(shown, edited)
                : new Rebased(before, after, result);
    }

    /* Returns null if the constructor refuses the values. */
    private static @Nullable Object recordOf(Policy<?> policy, Function<Component, @Nullable Object> contents) {
        List<@Nullable Object> values = new ArrayList<>();
        policy.components().forEach(component -> values.add(component.valueWith(contents.apply(component))));
        return policy.construct(values).orElse(null);
    }
}
