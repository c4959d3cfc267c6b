// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.internal.Mutability;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.ValueCopier;
import org.jspecify.annotations.Nullable;

/**
 * Copies the mutable parts of a record that was read. An update compares that record with the one that the application returns, so it would miss
 * a change of a part that both share. Unlike {@link ValueCopier}, this class skips the collections that are known to have no such part.
 */
@SuppressWarnings("ReferenceEquality") // a part is copied only if one of its own parts is
final class MutableRecords {

    private MutableRecords() {}

    /** Returns an equal record that shares no mutable part with one that a policy has read; the record itself if it has none. */
    static Object copyOf(Policy<?> policy, Object record) {
        return policy.hasMutableRecords() ? copyOfComponents(policy, record) : record;
    }

    private static Object copyOfComponents(Policy<?> policy, Object record) {
        RecordType description = RecordType.of(record.getClass());
        List<Component> components = policy.components();
        @Nullable Object[] values = new @Nullable Object[components.size()];
        boolean needsCopy = false;
        for (int index = 0; index < values.length; index++) {
            RecordPart part = description.parts().get(index);
            Object value = part.valueIn(record);
            values[index] = value == null ? null : copyOf(components.get(index).field(), value);
            needsCopy |= part.isMutable() || values[index] != value;
        }
        try {
            return needsCopy ? description.construct(values) : record;
        } catch (InvocationTargetException thrown) {
            throw new IllegalStateException(
                    "the constructor of " + record.getClass().getName() + " refuses the components of an instance",
                    thrown.getCause());
        }
    }

    private static Object copyOf(FieldForm field, Object value) {
        if (field.holdsRecord()
                && field.compound() == null) { // a default may be mutable although no stored record has been
            return value instanceof Optional<?> optional
                    ? optional.map(record -> copyOfComponents(field.nested(), record))
                    : copyOfComponents(field.nested(), value);
        }
        boolean isReadOnly =
                field.kind() != Kind.REGISTER && Mutability.of(value).isReadOnlyContainer();
        if (isReadOnly && !field.hasMutableValues()) {
            return value;
        }
        if (!isReadOnly || field.kind() != Kind.DOCUMENT) {
            return ValueCopier.toRead(value, field.form().changes().registrations());
        }
        MapForm entries = field.entries();
        if (entries != null) {
            return copyOf(entries.values(), (Map<?, ?>) value);
        }

        return field.compound() instanceof ListForm list
                ? copyOfItems(list.item().nested(), (List<?>) value)
                : copyOf(field.nested(), value);
    }

    private static Object copyOf(FieldForm values, Map<?, ?> map) {
        Map<Object, Object> copy = new LinkedHashMap<>();
        boolean differs = false;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object value = copyOf(values, entry.getValue());
            differs |= value != entry.getValue();
            copy.put(entry.getKey(), value);
        }
        return differs ? Collections.unmodifiableMap(copy) : map;
    }

    private static Object copyOfItems(Policy<?> policy, List<?> items) {
        List<Object> copy = new ArrayList<>(items.size());
        boolean differs = false;
        for (Object item : items) {
            Object copied = copyOfComponents(policy, item);
            differs |= copied != item;
            copy.add(copied);
        }
        return differs ? Collections.unmodifiableList(copy) : items;
    }
}
