// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/** Copies a general list, set, map or entry into a specific class. The elements stay as they are. */
public final class CollectionClasses {

    /** The class that stands for the declared types which it implements. */
    private record Standard(Class<?> kind, Class<?> type, UnaryOperator<Object> copy) {

        @SuppressWarnings("JdkObsolete") // the only list of the JDK that is a queue
        static final List<Standard> ALL = List.of(
                new Standard(List.class, ArrayList.class, value -> new ArrayList<>((List<?>) value)),
                new Standard(List.class, LinkedList.class, value -> new LinkedList<>((List<?>) value)),
                new Standard(Set.class, LinkedHashSet.class, value -> new LinkedHashSet<>((Set<?>) value)),
                new Standard(Map.class, LinkedHashMap.class, value -> new LinkedHashMap<>((Map<?, ?>) value)),
                new Standard(Map.class, TreeMap.class, value -> new TreeMap<>((Map<?, ?>) value)),
                new Standard(Map.class, ConcurrentHashMap.class, value -> new ConcurrentHashMap<>((Map<?, ?>) value)),
                new Standard(
                        Map.class,
                        ConcurrentSkipListMap.class,
                        value -> new ConcurrentSkipListMap<>((Map<?, ?>) value)),
                new Standard(
                        Map.Entry.class,
                        AbstractMap.SimpleEntry.class,
                        value -> new AbstractMap.SimpleEntry<>((Map.Entry<?, ?>) value)));
    }

    private CollectionClasses() {}

    /** Returns the copies of a general collection in the usual classes of the JDK, for a reader whose declared type is not known. */
    public static List<Object> usualCopiesOf(Object general) {
        return Stream.concat(
                        Standard.ALL.stream()
                                .filter(each -> each.kind.isInstance(general))
                                .map(Standard::type),
                        general instanceof Set ? Stream.of(TreeSet.class, EnumSet.class) : Stream.of(EnumMap.class))
                .flatMap(type -> Stream.ofNullable(copy(type, Object.class, general)))
                .toList();
    }

    static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Map.Entry.class.isAssignableFrom(type);
    }

    /**
     * Returns a copy in a class, or null if there is no way to make one.
     *
     * @param keys the declared class of the elements or keys
     */
    static @Nullable Object copy(Class<?> type, Class<?> keys, Object general) {
        try {
            Object copy = Reflection.isOfPlatform(type) ? inJdk(type, keys, general) : inApplication(type, general);
            return type.isInstance(copy) ? copy : null;
        } catch (ReflectiveOperationException
                | RuntimeException unsuitable) { // such as elements without a natural order
            return null;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the constants are checked when they are added
    private static @Nullable Object inJdk(Class<?> type, Class<?> keys, Object general)
            throws ReflectiveOperationException {
        if (type == EnumSet.class) {
            return keys.isEnum() ? filled(EnumSet.noneOf((Class) keys), general) : EnumSet.copyOf((Collection) general);
        }
        if (type == EnumMap.class) {
            return keys.isEnum() ? filled(new EnumMap(keys), general) : new EnumMap((Map) general);
        }
        if (type.isAssignableFrom(TreeSet.class) && SortedSet.class.isAssignableFrom(type)) {
            return new TreeSet<>((Collection<?>) general);
        }
        boolean isAbstract = Modifier.isAbstract(type.getModifiers());
        for (Standard standard : Standard.ALL) {
            if (standard.kind.isInstance(general)
                    && (isAbstract ? type.isAssignableFrom(standard.type) : type == standard.type)) {
                return standard.copy.apply(general);
            }
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            if (constructor.getParameterCount() == 1 && constructor.getParameterTypes()[0].isInstance(general)) {
                return constructor.newInstance(general);
            }
        }
        return filled(type.getConstructor().newInstance(), general);
    }

    private static @Nullable Object inApplication(Class<?> type, Object general) throws ReflectiveOperationException {
        if (KotlinValues.plainCollectionOf(type) != type) {
            return KotlinValues.copierTo(type).apply(general);
        }
        Class<?> source = general instanceof Map ? Map.class : Collection.class;
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals("copyOf")
                    && Modifier.isStatic(method.getModifiers())
                    && List.of(method.getParameterTypes()).equals(List.of(source))) {
                Reflection.trySetAccessible(method);
                return method.invoke(null, general);
            }
        }
        Constructor<?> constructor = type.getDeclaredConstructor();
        Reflection.trySetAccessible(constructor);
        return filled(constructor.newInstance(), general);
    }

    /* A constructor may have added elements, which the stored collection has too unless they were removed. */
    @SuppressWarnings("unchecked")
    private static Object filled(Object created, Object general) {
        if (created instanceof Map<?, ?> map) {
            map.clear();
            ((Map<Object, Object>) map).putAll((Map<?, ?>) general);
        } else {
            ((Collection<?>) created).clear();
            ((Collection<Object>) created).addAll((Collection<?>) general);
        }
        return created;
    }
}
