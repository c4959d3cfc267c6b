// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts a collection to the class declared by a component or a field. All lists, sets and maps are stored alike and decoded as general
 * ones, which have to be converted to an {@code ArrayList} or a {@code SortedSet}, for instance.
 */
public final class CollectionConverter {

    private CollectionConverter() {}

    /**
     * Converts a value to a declared type.
     *
     * @param declared the type with its type arguments
     * @param value a decoded value of another class
     * @return a copy of a matching class, or the value itself if it cannot be converted
     */
    public static Object to(Type declared, Class<?> type, Object value) {
        boolean isCollection = isBoth(Collection.class, type, value)
                || isBoth(Map.class, type, value)
                || isBoth(Map.Entry.class, type, value);
        if (!isCollection || !type.getName().startsWith("java.util.")) {
            return value;
        }
        try {
            Object copy = copy(declared, type, value);
            return copy == null ? value : copy;
        } catch (ReflectiveOperationException | ClassCastException | IllegalArgumentException unsuitable) {
            return value;
        }
    }

    private static boolean isBoth(Class<?> kind, Class<?> type, Object value) {
        return kind.isAssignableFrom(type) && kind.isInstance(value);
    }

    private static @Nullable Object copy(Type declared, Class<?> type, Object value)
            throws ReflectiveOperationException {
        if (type == EnumSet.class && value instanceof Collection<?> elements) {
            return enumSet(argument(declared), elements);
        }
        if (type == EnumMap.class && value instanceof Map<?, ?> entries) {
            return enumMap(argument(declared), entries);
        }
        if (type.isAssignableFrom(TreeSet.class) && SortedSet.class.isAssignableFrom(type)) {
            return value instanceof Collection<?> elements ? new TreeSet<>(elements) : null;
        }
        if (type.isAssignableFrom(TreeMap.class) && SortedMap.class.isAssignableFrom(type)) {
            return value instanceof Map<?, ?> entries ? new TreeMap<>(entries) : null;
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            if (constructor.getParameterCount() == 1 && constructor.getParameterTypes()[0].isInstance(value)) {
                return constructor.newInstance(value);
            }
        }
        return null;
    }

    private static Class<?> argument(Type declared) {
        if (declared instanceof ParameterizedType type
                && type.getActualTypeArguments()[0] instanceof Class<?> argument) {
            return argument;
        }
        throw new IllegalArgumentException("no class of constants: " + declared);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the constants are checked when they are added
    private static Object enumSet(Class type, Collection<?> elements) {
        EnumSet set = EnumSet.noneOf(type);
        set.addAll(elements);
        return set;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object enumMap(Class type, Map<?, ?> entries) {
        EnumMap map = new EnumMap(type);
        map.putAll(entries);
        return map;
    }
}
