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
import org.jspecify.annotations.Nullable;

/**
 * Stores values by their names, so that their classes need no registration. That applies to sealed types, to {@code Pair} and {@code Triple},
 * and to everything inside these.
 *
 * <p>A record is a map from the names of its components to their values, and an enum constant is its name. A case of a sealed type is a map
 * with one entry, from the name of its class to its form; a case without components is only that name.
 *
 * <p>A registered class is written in its registered form, and reads the named form through its history. A version that has not registered
 * the class reads the registered form as a {@link ForeignValue}.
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
        boolean isChecked = type != Object.class || collections.isNeeded();
        return isChecked ? new OfSingle(collections, declared, Wrappers.boxed(type)) : null;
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

    private static NamedHistory historyOf(Class<?> type, Registrations classes) {
        return Objects.requireNonNullElse(classes.historyOf(type), NamedHistory.UNCHANGED);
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
        public Object stored(Object value, Registrations classes) {
            Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
            String name = SealedTypes.nameOf(type);
            List<Case> cases = classes.isRegistered(type) ? List.of() : named(name);
            if (cases.size() != 1 || cases.get(0).type != type) {
                return value; // the codec has it, or refuses it
            }
            Object content = cases.get(0).content.stored(value, classes);
            return content.equals(Map.of()) ? name : Map.of(name, content);
        }

        @Override
        public Object shown(Object stored, Registrations classes) {
            Class<?> type = GenericType.classOf(declared);
            if (stored instanceof ForeignValue.Components record) {
                return shown(record.className(), record, classes);
            }
            if (stored instanceof String name) {
                return shown(name, Map.of(), classes);
            }
            if (!type.isInstance(stored) && stored instanceof Map<?, ?> map && map.size() == 1) {
                Map.Entry<?, ?> only = map.entrySet().iterator().next();
                return shown(only.getKey(), Objects.requireNonNullElse(only.getValue(), Map.of()), classes);
            }
            return stored;
        }

        @Override
        public @Nullable String renameIn(Object stored, Registrations classes) {
            if (!(stored instanceof Map<?, ?> map) || map.size() != 1) {
                return null;
            }
            Map.Entry<?, ?> only = map.entrySet().iterator().next();
            List<Case> cases = named(only.getKey());
            return cases.size() == 1 && only.getValue() != null
                    ? cases.get(0).content.renameIn(only.getValue(), classes)
                    : null;
        }

        private Object shown(Object name, Object content, Registrations classes) {
            List<Case> cases = named(name);
            Object value = cases.size() == 1 ? cases.get(0).content.shown(content, classes) : null;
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
        public Object stored(Object value, Registrations classes) {
            if (!type.isInstance(value) || classes.isRegistered(type)) {
                return value;
            }
            Constructors.checkSteady(value);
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
                            content == null ? null : component(index).stored(content, classes));
                } catch (IllegalArgumentException refusal) {
                    throw StorableTypes.refusal(type.getName() + "." + part.name(), refusal);
                }
            }
            return Collections.unmodifiableMap(fields);
        }

        @Override
        public Object shown(Object stored, Registrations classes) {
            Object named = stored instanceof ForeignValue.Components record ? record.byName() : stored;
            if (type.isInstance(stored) || !(named instanceof Map<?, ?> fields)) {
                return stored;
            }
            RecordType description = RecordType.of(type);
            List<@Nullable Object> values = new ArrayList<>();
            BitSet defaults = new BitSet();
            NamedHistory history = historyOf(type, classes);
            for (RecordPart part : description.parts()) {
                int index = values.size();
                Optional<String> name = history.namesOf(part.name()).stream()
                        .filter(fields::containsKey)
                        .findFirst();
                if (name.isEmpty() && history.defaults().containsKey(part.name())) {
                    values.add(history.defaults().get(part.name()));
                    continue;
                }
                Object field = name.isEmpty() ? null : fields.get(name.get());
                defaults.set(index, part.hasDefault() && name.isEmpty());
                Object value = field == null
                        ? Wrappers.zeroOf(part.type())
                        : component(index).shown(field, classes);
                if (ForeignValue.isIn(value) || (value == null && part.excludesNull() && !defaults.get(index))) {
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

        /* The map has all components of its writer, also those that were null. A registered class has declared its changes. */
        @Override
        public @Nullable String renameIn(Object stored, Registrations classes) {
            if (!(stored instanceof Map<?, ?> fields) || classes.isRegistered(type)) {
                return null;
            }
            List<String> names = RecordType.of(type).names();
            for (int index = 0; index < names.size(); index++) {
                Object field = fields.get(names.get(index));
                String inner = field == null ? null : component(index).renameIn(field, classes);
                if (inner != null) {
                    return inner;
                }
            }
            if (fields.keySet().containsAll(names)) {
                return null;
            }
            List<String> gone = fields.keySet().stream()
                    .filter(name -> !names.contains(name) && fields.get(name) != null)
                    .map(String::valueOf)
                    .sorted()
                    .toList();
            List<String> come =
                    names.stream().filter(name -> !fields.containsKey(name)).toList();
            return gone.isEmpty() ? null : gone + " of " + type.getName() + ", which has " + come + " instead";
        }
    }

    /* An enum, or a class that the codec knows. Its class is checked, since a collection would pass on any other. */
    private record OfSingle(CollectionConverter collections, Type declared, Class<?> type) implements Conversion {

        @Override
        public Object stored(Object value, Registrations classes) {
            String problem = collections.problemOf(value, classes::isRegistered);
            if (problem != null) {
                throw new IllegalArgumentException(problem);
            }
            return type.isEnum() && value instanceof Enum<?> constant && !classes.isRegistered(type)
                    ? constant.name()
                    : value;
        }

        @Override
        public Object shown(Object stored, Registrations classes) {
            Object value = collections.convert(type.isInstance(stored) ? stored : converted(stored, classes));
            if (!type.isInstance(value)) {
                throw new Unknown(type);
            }
            return value;
        }

        /* Integer types are interchangeable as long as the value fits. */
        private Object converted(Object stored, Registrations classes) {
            if (type.isEnum()) {
                NamedHistory history = historyOf(type, classes);
                Object name = stored instanceof ForeignValue.Constant foreign ? foreign.name() : stored;
                return Arrays.stream(Shrinking.constantsOf(type))
                        .filter(constant ->
                                history.namesOf(((Enum<?>) constant).name()).contains(name))
                        .findAny()
                        .orElse(stored);
            }
            if (UnsignedBits.isType(declared)) {
                return UnsignedBits.resized(stored, declared);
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
