// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.internal.Contents;
import org.crdt4j.platform.PerClass;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Finds a value that refers to the object which holds it. An object is created from its finished values, so a serializer would restore such a
 * reference as null, or hand over a value whose fields and hash code are not set yet.
 */
final class Cycles {

    /* The stored fields through which an instance can reach further objects. */
    private static final PerClass<List<Field>> REFERENCES = new PerClass<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Contents.storedFieldsOf(type).stream()
                    .filter(field -> !isLeaf(type) && !isLeaf(field.getType()))
                    .toList();
        }
    };

    private Cycles() {}

    private static boolean isLeaf(Class<?> type) {
        return type.isPrimitive() || Enum.class.isAssignableFrom(type) || FormWriter.isScalarClass(type);
    }

    /** Refuses an object that can be reached from one of its values. */
    @SuppressWarnings("ReferenceEquality") // only the same object closes a cycle
    static void check(Object holder, List<Object> values) {
        Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        List<@Nullable Object> waiting = new ArrayList<>();
        for (Object value : values) {
            waiting.add(value);
            while (!waiting.isEmpty()) {
                Object next = waiting.remove(waiting.size() - 1);
                if (next == holder) {
                    throw new IllegalArgumentException("a " + value.getClass().getName() + " refers to the "
                            + holder.getClass().getSimpleName()
                            + " that holds it, and such a cycle cannot be read back:"
                            + " store an id in place of the reference, or make its field transient");
                }
                if (next != null
                        && !isLeaf(next.getClass())
                        && !visited.contains(next)
                        && waiting.addAll(partsOf(next))) {
                    visited.add(next);
                }
            }
        }
    }

    private static Collection<?> partsOf(Object value) {
        if (value instanceof SerializableObject) {
            return CodecForms.valuesOf(value);
        }
        if (value instanceof Object[] array) {
            return Arrays.asList(array);
        }
        List<@Nullable Object> parts = new ArrayList<>();
        /* Other collections are followed through their fields, since iterating them might load their content. */
        if (!Reflection.isOfPlatform(value.getClass())) {
            REFERENCES.get(value.getClass()).forEach(field -> parts.add(Contents.valueOf(field, value)));
        } else if (value instanceof Collection<?> elements) {
            parts.addAll(elements);
        } else if (value instanceof Map<?, ?> map) {
            parts.addAll(map.keySet());
            parts.addAll(map.values());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            parts.add(entry.getKey());
            parts.add(entry.getValue());
        } else if (value instanceof Optional<?> optional) {
            parts.add(optional.orElse(null));
        }
        return parts;
    }
}
