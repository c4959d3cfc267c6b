// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/** Takes a collection or a map apart, and builds one like it from other parts. The order and a comparator are kept. */
@SuppressWarnings("unchecked") // the parts have the classes of those that they replace
final class ContainerCopies {

    private ContainerCopies() {}

    /** Returns the elements, or each key followed by its value. A thread-safe container is read in one step. */
    static @Nullable Object[] partsOf(Object container) {
        if (container instanceof Map<?, ?> map) {
            List<@Nullable Object> parts = new ArrayList<>(2 * map.size());
            map.forEach((key, value) -> {
                parts.add(key);
                parts.add(value);
            });
            return parts.toArray();
        }
        return ((Collection<?>) container).toArray();
    }

    /** Returns whether this is a list, a set or a map, which the codec stores without its class. */
    static boolean hasGeneralForm(Object container) {
        return container instanceof List || container instanceof Set || container instanceof Map;
    }

    /** Returns an unmodifiable list, set or map. */
    static Object readOnly(Object original, @Nullable Object[] parts) {
        Object general = general(original, parts);
        if (general instanceof Map<?, ?> map) {
            return map instanceof TreeMap<?, ?> sorted
                    ? Collections.unmodifiableNavigableMap(sorted)
                    : new ReadOnlyMap<>(map);
        } else if (general instanceof Set<?> set) {
            return set instanceof TreeSet<?> sorted
                    ? Collections.unmodifiableNavigableSet(sorted)
                    : new ReadOnlySet<>(set);
        }
        return new ReadOnlyList<>((List<?>) general);
    }

    /** Returns a container that can stand wherever the original does, or the original if there is no way to make one. */
    static Object ofSameClass(Object original, @Nullable Object[] parts) throws ReflectiveOperationException {
        Class<?> type = original.getClass();
        boolean cannotBeDeclared = Reflection.isOfPlatform(type)
                ? !Modifier.isPublic(type.getModifiers())
                : original instanceof ReadOnlyList
                        || original instanceof ReadOnlySet
                        || original instanceof ReadOnlyMap;
        if (original instanceof EnumSet<?> constants) {
            return constants.clone();
        } else if (cannotBeDeclared && original instanceof ConcurrentNavigableMap<?, ?> range) {
            return filled(new ConcurrentSkipListMap<>(range.comparator()), parts);
        } else if (cannotBeDeclared && hasGeneralForm(original)) {
            return Mutability.of(original).isReadOnlyContainer() ? readOnly(original, parts) : general(original, parts);
        } else if (original instanceof Cloneable) {
            return filled(type.getMethod("clone").invoke(original), parts);
        }
        Object general = general(original, parts);
        for (Class<?> each = type; CollectionClasses.isContainer(each); each = each.getSuperclass()) {
            Object copy = CollectionClasses.copy(each, Object.class, general);
            if (copy != null) {
                return copy;
            } else if (Modifier.isPublic(each.getModifiers())) {
                break;
            }
        }
        return original;
    }

    private static Object general(Object original, @Nullable Object[] parts) {
        if (original instanceof Map) {
            return filled(
                    original instanceof SortedMap<?, ?> sorted
                            ? new TreeMap<>(sorted.comparator())
                            : new LinkedHashMap<>(),
                    parts);
        } else if (original instanceof Set) {
            return filled(
                    original instanceof SortedSet<?> sorted
                            ? new TreeSet<>(sorted.comparator())
                            : new LinkedHashSet<>(),
                    parts);
        }
        return new ArrayList<>(Arrays.asList(parts));
    }

    private static Object filled(Object container, @Nullable Object[] parts) {
        int kept;
        if (container instanceof Map) {
            var map = (Map<@Nullable Object, @Nullable Object>) container;
            map.clear();
            for (int index = 0; index < parts.length; index += 2) {
                map.put(parts[index], parts[index + 1]);
            }
            kept = 2 * map.size();
        } else {
            var elements = (Collection<@Nullable Object>) container;
            elements.clear();
            elements.addAll(Arrays.asList(parts));
            kept = elements.size();
        }
        if (kept != parts.length) {
            throw new IllegalArgumentException("two elements or keys are equal");
        }
        return container;
    }
}
