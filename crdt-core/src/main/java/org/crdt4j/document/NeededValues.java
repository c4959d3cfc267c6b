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

    /**
     * Refuses to write a record over a hidden one that only lacks a value here, and may be whole for another version. A write that keeps all
     * stored values is allowed.
     *
     * @param where names the hidden record
     */
    void checkReplaceable(Object where, Refused hidden, Object record) {
        int index = firstLacking(hidden, record);
        if (index >= 0 && !keepsAll(hidden, record)) {
            throw new IllegalStateException(
                    where + " holds a record that is hidden because "
                            + policy.components().get(index)
                            + " has no value that this version can read, and the write would replace it. Give that component a"
                            + " default, or first remove the record by its path or delete the document",
                    hidden.reason());
        }
    }

    /* Returns the position of the first component that lacks a needed value at any depth, or -1. */
    private int firstLacking(Refused hidden, Object record) {
        for (int index = 0; index < hidden.content().size(); index++) {
            Component component = policy.components().get(index);
            Object value = component.get(record);
            if (hidden.content().get(index) instanceof Refused inner
                    ? value != null && new NeededValues(component.nested()).firstLacking(inner, value) >= 0
                    : hidden.lacking().get(index) && isNeeded(component, record)) {
                return index;
            }
        }
        return -1;
    }

    private boolean keepsAll(Refused hidden, Object record) {
        for (int index = 0; index < hidden.content().size(); index++) {
            Component component = policy.components().get(index);
            Object old = hidden.content().get(index);
            Object value = component.get(record);
            boolean isKept = old instanceof Refused inner
                    ? value != null && new NeededValues(component.nested()).keepsAll(inner, value)
                    : Contents.areSame(old, value);
            if (hidden.stored().get(index) && !isKept) {
                return false;
            }
        }
        return true;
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
