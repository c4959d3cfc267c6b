// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values without which the constructor of a record refuses it.
 *
 * @param policy maps the record
 */
record NeededValues(Policy<?> policy) {

    /** Refuses to write a record over a hidden one that only lacks a value here, and may be whole for another version. */
    void checkReplaceable(Place place, Refused hidden, Object record) {
        List<Component> components = policy.components();
        for (int index = 0; index < components.size(); index++) {
            Component component = components.get(index);
            Object value = component.get(record);
            if (hidden.content().get(index) instanceof Refused inner && value != null) {
                new NeededValues(component.nested()).checkReplaceable(place, inner, value);
            } else if (hidden.lacking().get(index) && isNeeded(component, record)) {
                throw new IllegalStateException(
                        place + " holds a record that is hidden because " + component
                                + " has no value that this version can read, and the write would replace it. Give that component a"
                                + " default, or first remove the record by its path",
                        hidden.reason());
            }
        }
    }

    /** Returns whether the constructor refuses an absent field of a component beside the other components of a valid record. */
    boolean isNeeded(Component component, Object record) {
        Object absent = component.withoutKotlinDefault(0);
        if (absent instanceof Refused || (absent == null && component.excludesNull())) {
            return true;
        }
        if (Contents.areSame(absent, component.get(record))) {
            return false;
        }
        List<Component> components = policy.components();
        @Nullable Object[] arguments = new @Nullable Object[components.size()];
        for (int index = 0; index < arguments.length; index++) {
            Component each = components.get(index);
            arguments[index] = each.argumentOf(each.equals(component) ? absent : each.get(record));
        }
        try {
            RecordType.of(policy.type()).construct(arguments);
            return false;
        } catch (InvocationTargetException refused) {
            return true;
        }
    }
}
