// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/**
 * One change that a user could make in a record.
 *
 * @param field leads to the part that merges by itself, through names of components, keys, ids and elements
 * @param text says what it does
 * @param effect what it does to that part
 * @param change returns the changed record, or throws {@link Unfit}
 */
record RecordEdit(List<Object> field, String text, Effect effect, Change change) {

    /** What an edit does to its part. */
    enum Effect {
        CHANGES,
        REMOVES,
        REMOVES_RECORD;

        static Effect ofRemoving(@Nullable Object part) {
            return part != null && RecordType.describes(part.getClass()) ? REMOVES_RECORD : REMOVES;
        }
    }

    /** Changes a value. */
    interface Change {
        @Nullable
        Object apply(@Nullable Object value);
    }

    /** Applies the change of a part to the value that contains it. */
    interface Enclosing {
        Object apply(@Nullable Object value, Change ofPart);
    }

    /** Thrown if a constructor refuses an edit, or if the edited part is missing. */
    static final class Unfit extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unfit(@Nullable Throwable cause) {
            super(null, cause, false, false);
        }
    }

    /** Returns an edit of a value as a whole. */
    static RecordEdit of(String text, Effect effect, Change change) {
        return new RecordEdit(List.of(), " " + text, effect, change);
    }

    /** Returns this edit as one of the enclosing value, given the step to the edited part and a way to change it. */
    RecordEdit within(Object step, String name, Enclosing enclosing) {
        return new RecordEdit(field, "/" + name + text, effect, value -> enclosing.apply(value, change)).at(step);
    }

    /** Returns this edit as one that concerns only a part of the value. */
    RecordEdit at(Object step) {
        List<Object> longer = new ArrayList<>(field);
        longer.add(0, step);
        return new RecordEdit(longer, text, effect, change);
    }

    /** Returns this edit as one of a value whose parts are not meant to merge. */
    RecordEdit whole() {
        return new RecordEdit(List.of(), text, Effect.CHANGES, change);
    }

    /** Returns the number of steps that the fields of two edits share. */
    int sharedSteps(RecordEdit other) {
        int steps = 0;
        while (steps < Math.min(field.size(), other.field.size())
                && field.get(steps).equals(other.field.get(steps))) {
            steps++;
        }
        return steps;
    }

    boolean isRemoval() {
        return effect != Effect.CHANGES;
    }

    /** Returns whether this removes a record of which another edit changes a part. */
    boolean removesRecordOf(RecordEdit other) {
        return effect == Effect.REMOVES_RECORD && sharedSteps(other) == field.size();
    }

    boolean isIndependentOf(RecordEdit other) {
        return sharedSteps(other) < Math.min(field.size(), other.field.size());
    }

    Object applyTo(Object record) {
        return Objects.requireNonNull(change.apply(record));
    }
}
