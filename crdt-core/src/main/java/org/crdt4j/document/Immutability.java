// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.internal.Mutability;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.platform.PerClass;
import org.jspecify.annotations.Nullable;

/** Tells whether the application can change an instance that was read. Such an instance must not be returned by a second read. */
@SuppressWarnings("ReferenceEquality") // what a constructor has kept is the same object
final class Immutability {

    private static final PerClass<Boolean> HAS_ONLY_FINAL_COMPONENTS = new PerClass<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            int fields = 0;
            for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                for (Field field : each.getDeclaredFields()) {
                    fields += Modifier.isStatic(field.getModifiers()) ? 0 : 1;
                }
            }
            try {
                List<RecordPart> parts = RecordType.of(type).parts();
                return fields == parts.size() && parts.stream().noneMatch(RecordPart::isMutable);
            } catch (IllegalArgumentException closed) { // a record with a custom codec need not be accessible
                return false;
            }
        }
    };

    private Immutability() {}

    /** Returns whether all fields of a record are components that cannot be assigned. */
    static boolean hasOnlyFinalComponents(Class<?> record) {
        return HAS_ONLY_FINAL_COMPONENTS.get(record);
    }

    /** Returns whether a value is the given one, or is known to be immutable apart from the elements that it shares with that. */
    static boolean isSafe(@Nullable Object value, @Nullable Object given) {
        if (value == null || value == given || Mutability.of(value) == Mutability.IMMUTABLE) {
            return true;
        }
        if (value instanceof Optional<?> optional) {
            return isSafe(optional.orElse(null), given instanceof Optional<?> other ? other.orElse(null) : null);
        }
        if (Mutability.of(value).isReadOnlyContainer()) {
            return hasSafeElements(value, given);
        }
        if (RecordType.describes(value.getClass())) {
            return HAS_ONLY_FINAL_COMPONENTS.get(value.getClass())
                    && RecordType.of(value.getClass()).parts().stream()
                            .allMatch(part -> isSafe(part.valueIn(value), null));
        }
        return false;
    }

    private static boolean hasSafeElements(Object value, @Nullable Object given) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .allMatch(entry -> isSafe(entry.getKey(), null) && isSafe(entry.getValue(), null));
        }
        if (!(value instanceof Collection<?> elements)) {
            return false;
        }
        Iterator<?> others = (given instanceof Collection<?> other ? other : List.of()).iterator();
        for (Object element : elements) {
            if (!isSafe(element, others.hasNext() ? others.next() : null)) {
                return false;
            }
        }
        return true;
    }
}
