// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores values by their names, so that their classes need no registration. That applies to sealed types, to {@code Pair} and {@code Triple},
 * and to everything inside these.
 *
 * <p>A record is a map from the names of its components to their values, and an enum constant is its name. A case of a sealed type is a map
 * with one entry, from the name of its class to its form; a case without components is only that name.
 */
final class NamedForms {

    private static final Set<String> TUPLES = Set.of("kotlin.Pair", "kotlin.Triple");
    private static final List<Class<?>> INTEGERS = List.of(Byte.class, Short.class, Integer.class, Long.class);

    private NamedForms() {}

    static boolean isTuple(Class<?> type) {
        return TUPLES.contains(type.getName());
    }

    /**
     * Returns the conversion of a type that is stored by name, or null.
     *
     * @param isPart whether the value is inside one that is stored by name
     */
    static @Nullable Conversion of(Type declared, boolean isPart) {
        Class<?> type = GenericType.classOf(declared);
        if (SealedTypes.isSealed(type)) {
            return new OfSealed(declared);
        }
        if (isTuple(type) || (isPart && RecordType.describesWithObjects(type))) {
            return new OfRecord(declared);
        }
        if (!isPart) {
            return null;
        }
        CollectionConverter collections = CollectionConverter.of(declared);
        return type != Object.class || collections.isNeeded() ? new OfSingle(collections, Wrappers.boxed(type)) : null;
    }

    /** Returns the types of the components of a record. An {@code Optional} is stored as its content or null, as a nullable type is. */
    static List<Type> componentsOf(Type record) {
        Class<?> type = GenericType.classOf(record);
        List<Type> given = GenericType.argumentsOf(record);
        Map<Type, Type> arguments = new HashMap<>();
        for (int index = 0; index < given.size(); index++) {
            arguments.put(type.getTypeParameters()[index], given.get(index));
        }
        return RecordType.of(type).parts().stream()
                .map(part -> part.type() == Optional.class
                        ? GenericType.argumentsOf(part.genericType()).stream()
                                .findAny()
                                .orElse(Object.class)
                        : part.genericType())
                .map(component -> GenericType.resolved(component, arguments))
                .toList();
    }

    /* The conversions of the parts are found on first use, since a type may contain itself. */
    private static final class OfSealed implements Conversion {

        private record Case(Class<?> type, Conversion content) {}

        private final Type declared;
        private volatile @Nullable Map<String, List<Case>> byName;

        OfSealed(Type declared) {
            this.declared = declared;
        }

        private List<Case> named(Object name) {
            Map<String, List<Case>> known = byName;
            if (known == null) {
                Map<String, List<Case>> found = new HashMap<>();
                SealedTypes.casesOf(declared)
                        .forEach((type, generic) -> found.computeIfAbsent(
                                        SealedTypes.nameOf(type), none -> new ArrayList<>())
                                .add(new Case(type, Conversions.ofPart(generic))));
                known = found;
                byName = found;
            }
            return known.getOrDefault(name, List.of());
        }

        @Override
        public Object stored(Object value, Predicate<Class<?>> isRegistered) {
            Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
            String name = SealedTypes.nameOf(type);
            List<Case> cases = isRegistered.test(type) ? List.of() : named(name);
            if (cases.size() != 1 || cases.get(0).type != type) {
                return value; // the codec has it, or refuses it
            }
            Object content = cases.get(0).content.stored(value, isRegistered);
            return content.equals(Map.of()) ? name : Map.of(name, content);
        }

        @Override
        public Object shown(Object stored) {
            Class<?> type = GenericType.classOf(declared);
            if (stored instanceof String name) {
                return shown(name, Map.of());
            }
            if (!type.isInstance(stored) && stored instanceof Map<?, ?> map && map.size() == 1) {
                Map.Entry<?, ?> only = map.entrySet().iterator().next();
                return shown(only.getKey(), Objects.requireNonNullElse(only.getValue(), Map.of()));
            }
            return stored;
        }

        private Object shown(Object name, Object content) {
            List<Case> cases = named(name);
            Object value = cases.size() == 1 ? cases.get(0).content.shown(content) : null;
            if (value == null || !cases.get(0).type.isInstance(value)) {
                throw new Unknown(GenericType.classOf(declared));
            }
            return value;
        }
    }

    private static final class OfRecord implements Conversion {

        private final Type declared;
        private final Class<?> type;
        private volatile @Nullable List<Conversion> components;

        OfRecord(Type declared) {
            this.declared = declared;
            type = GenericType.classOf(declared);
        }

        private Conversion component(int index) {
            List<Conversion> known = components;
            if (known == null) {
                known = componentsOf(declared).stream().map(Conversions::ofPart).toList();
                components = known;
            }
            return known.get(index);
        }

        @Override
        public Object stored(Object value, Predicate<Class<?>> isRegistered) {
            if (!type.isInstance(value) || isRegistered.test(type)) {
                return value;
            }
            List<RecordPart> parts = RecordType.of(type).parts();
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            for (int index = 0; index < parts.size(); index++) {
                RecordPart part = parts.get(index);
                Object held = part.valueIn(value);
                Object content = part.type() == Optional.class && held instanceof Optional<?> optional
                        ? optional.orElse(null)
                        : held;
                try {
                    fields.put(
                            part.name(),
                            content == null ? null : component(index).stored(content, isRegistered));
                } catch (IllegalArgumentException refusal) {
                    throw StorableTypes.refusal(type.getName() + "." + part.name(), refusal);
                }
            }
            return Collections.unmodifiableMap(fields);
        }

        @Override
        public Object shown(Object stored) {
            if (type.isInstance(stored) || !(stored instanceof Map<?, ?> fields)) {
                return stored;
            }
            RecordType description = RecordType.of(type);
            List<@Nullable Object> values = new ArrayList<>();
            BitSet defaults = new BitSet();
            for (RecordPart part : description.parts()) {
                int index = values.size();
                Object field = fields.get(part.name());
                defaults.set(index, part.hasDefault() && !fields.containsKey(part.name()));
                Object value = field == null
                        ? Wrappers.zeroOf(part.type())
                        : component(index).shown(field);
                if (value == null && part.excludesNull() && !defaults.get(index)) {
                    throw new Unknown(type);
                }
                values.add(part.type() == Optional.class ? Optional.ofNullable(value) : value);
            }
            try {
                return description.construct(values, defaults);
            } catch (InvocationTargetException refusal) {
                throw new Invalid(refusal);
            } catch (IllegalArgumentException otherClasses) {
                throw new Unknown(type);
            }
        }
    }

    /* An enum, or a class that the codec knows. Its class is checked, since a collection would pass on any other. */
    private record OfSingle(CollectionConverter collections, Class<?> type) implements Conversion {

        @Override
        public Object stored(Object value, Predicate<Class<?>> isRegistered) {
            String problem = collections.problemOf(value, isRegistered);
            if (problem != null) {
                throw new IllegalArgumentException(problem);
            }
            return type.isEnum() && value instanceof Enum<?> constant && !isRegistered.test(type)
                    ? constant.name()
                    : value;
        }

        @Override
        public Object shown(Object stored) {
            Object value = collections.convert(type.isInstance(stored) ? stored : converted(stored));
            if (!type.isInstance(value)) {
                throw new Unknown(type);
            }
            return value;
        }

        /* Integer types are interchangeable as long as the value fits. */
        private Object converted(Object stored) {
            if (type.isEnum()) {
                return Arrays.stream(Shrinking.constantsOf(type))
                        .filter(constant -> ((Enum<?>) constant).name().equals(stored))
                        .findAny()
                        .orElse(stored);
            }
            if (stored instanceof Number number && INTEGERS.contains(stored.getClass()) && INTEGERS.contains(type)) {
                Number resized = List.<Number>of(
                                number.byteValue(), number.shortValue(), number.intValue(), number.longValue())
                        .get(INTEGERS.indexOf(type));
                return resized.longValue() == number.longValue() ? resized : stored;
            }
            return stored;
        }
    }
}
