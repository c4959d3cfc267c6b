// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The classes of the JDK that only hold other values: collections, optionals and boxes. */
final class Wrappers {

    private static final Set<Class<?>> COLLECTIONS = Set.of(List.class, Set.class, Collection.class, Map.class);

    private Wrappers() {}

    /** Returns whether a class is one of the general interfaces of collections. */
    static boolean isCollection(Class<?> type) {
        return COLLECTIONS.contains(type);
    }

    /** Returns whether {@link #converted} converts the content of a class. */
    static boolean isContainer(Class<?> type) {
        return isCollection(type) || type == Optional.class;
    }

    static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    /** Returns the value of a field that has not been assigned. */
    static @Nullable Object zeroOf(Class<?> type) {
        return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    /** Returns a read-only container with converted content. Anything else stays as it is, so that a constructor refuses it. */
    static Object converted(Object container, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
        if (container instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            map.forEach((key, value) ->
                    entries.put(InlineClasses.unlessNull(keys, key), InlineClasses.unlessNull(values, value)));
            return new ReadOnlyMap<@Nullable Object, @Nullable Object>(entries);
        }
        if (container instanceof Collection<?> collection) {
            List<@Nullable Object> elements = new ArrayList<>(collection.size());
            collection.forEach(element -> elements.add(InlineClasses.unlessNull(values, element)));
            return container instanceof Set
                    ? new ReadOnlySet<>(new LinkedHashSet<>(elements))
                    : new ReadOnlyList<@Nullable Object>(elements);
        }
        return container instanceof Optional<?> optional ? optional.map(values) : container;
    }
}
