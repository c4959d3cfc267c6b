// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/** Copies a record with other items in a list that {@linkplain MergeById merges by id}, for Kotlin's property references. Thread-safe. */
@InternalApi
public final class KotlinItems {

    private final RecordType description;
    private final int index;

    /**
     * Creates an instance for a component of a record or a data class.
     *
     * @param id the name of the items' component that is their id
     * @throws IllegalArgumentException unless the component is a list that merges by that id
     */
    public KotlinItems(Class<?> type, String component, String id) {
        Component list = Policy.ofAny(type).named(component);
        if (!(list.field().compound() instanceof ListForm form) || !form.id().equals(id)) {
            throw new IllegalArgumentException(list + " has to be a List with @MergeById(\"" + id + "\")");
        }
        description = RecordType.of(type);
        index = description.names().indexOf(component);
    }

    /** Returns a copy of a record with other items, and throws what its constructor throws. */
    public Object with(Object record, List<?> items) {
        List<RecordPart> parts = description.parts();
        @Nullable Object[] values = new @Nullable Object[parts.size()];
        for (int each = 0; each < values.length; each++) {
            values[each] = each == index ? items : parts.get(each).valueIn(record);
        }
        try {
            return description.construct(values);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException(thrown.getCause());
        }
    }
}
