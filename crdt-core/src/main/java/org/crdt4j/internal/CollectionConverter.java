// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Gives the collections in a value the classes that its declared type names, at every depth. All lists, sets and maps are stored alike and
 * decoded as general ones, which have to become an {@code ArrayList} or a {@code SortedSet}, for instance. A writer asks the same converter
 * whether that will succeed. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // a value that needs no conversion stays the same object
public final class CollectionConverter {

    private static final CollectionConverter NONE = new CollectionConverter(Object.class);

    /** What is done with each part of a value. It returns the part or its replacement. */
    private interface Step {
        Object apply(CollectionConverter converter, Object part);
    }

    private final Type declared;
    private final Class<?> type;

    /* the types of the elements, or of the keys and values */
    private final List<Type> contents;

    /* found on first use, since a class of collections may contain itself */
    private volatile @Nullable List<CollectionConverter> ofContents;

    private CollectionConverter(Type declared) {
        this.declared = declared;
        type = GenericType.classOf(declared);
        contents = declared instanceof GenericArrayType array
                ? List.of(array.getGenericComponentType())
                : Stream.of(Map.class, Map.Entry.class, Iterable.class, Optional.class)
                        .filter(kind -> kind.isAssignableFrom(type))
                        .findFirst()
                        .map(kind -> GenericType.argumentsOf(GenericType.asSupertype(declared, kind)))
                        .orElse(List.of());
    }

    /** Returns the converter of a declared type. */
    public static CollectionConverter of(Type declared) {
        return names(declared, CollectionConverter::isSpecific) ? new CollectionConverter(boundOf(declared)) : NONE;
    }

    /** Returns the converter of a field in the instances of a type, which may inherit the field. */
    public static CollectionConverter of(Field field, Type owner) {
        return of(GenericType.resolvedIn(
                field.getGenericType(), GenericType.asSupertype(owner, field.getDeclaringClass())));
    }

    /* The arguments in the bound of a type parameter are left out, since they may name that parameter. */
    private static Type boundOf(Type declared) {
        if (declared instanceof WildcardType wildcard) {
            return boundOf(wildcard.getUpperBounds()[0]);
        }
        return declared instanceof TypeVariable<?> variable ? GenericType.classOf(variable.getBounds()[0]) : declared;
    }

    private static boolean names(Type declared, Predicate<Class<?>> wanted) {
        Type bound = boundOf(declared);
        return bound instanceof GenericArrayType array
                ? names(array.getGenericComponentType(), wanted)
                : wanted.test(GenericType.classOf(bound))
                        || GenericType.argumentsOf(bound).stream().anyMatch(argument -> names(argument, wanted));
    }

    /* A collection of the application can implement any interface, which its decoded copy then lacks. */
    private static boolean isSpecific(Class<?> type) {
        boolean isGeneral = Wrappers.isCollection(type) || type == Iterable.class || type == Map.Entry.class;
        return !isGeneral
                && (CollectionClasses.isContainer(type) || (type.isInterface() && !SealedTypes.isSealed(type)));
    }

    /** Returns whether a decoded value can differ from the declared type in the class of a collection. */
    public boolean isNeeded() {
        return this != NONE;
    }

    /** Returns whether the type names a specific class of collections, whose instances may be mutable. */
    public boolean makesCopies() {
        return isNeeded() && names(declared, each -> isSpecific(each) && CollectionClasses.isContainer(each));
    }

    /** Returns a decoded value with the declared classes. A part that cannot be converted stays as it is. */
    public Object convert(Object value) {
        if (!isNeeded()) {
            return value;
        }
        Object general = withParts(value, CollectionConverter::convert);
        if (type.isInstance(general) || !CollectionClasses.isContainer(general.getClass())) {
            return general;
        }
        return Objects.requireNonNullElse(copyOf(general), value);
    }

    private @Nullable Object copyOf(Object general) {
        return CollectionClasses.copy(
                type, contents.isEmpty() ? Object.class : GenericType.classOf(boundOf(contents.get(0))), general);
    }

    /**
     * Returns why a value would not come back with its declared classes and all its content, or null if it would. A part that lacks its
     * declared class already is accepted, so that everything that was decoded can be written again.
     *
     * @param isRegistered says which classes the codec stores in a form of their own
     */
    public @Nullable String problemOf(@Nullable Object value, Predicate<Class<?>> isRegistered) {
        if (!isNeeded() || value == null) {
            return null;
        }
        if (CollectionClasses.isContainer(value.getClass())) {
            if (isRegistered.test(value.getClass())) {
                return null;
            }
            if (isSpecific(type) && type.isInstance(value) && !comesBack(value)) {
                return "this " + type.getName()
                        + " could not be created again from its elements, which are all that is stored."
                        + " Declare a List, a Set or a Map, or give the class a codec of its own: register("
                        + type.getSimpleName() + ".class, id, writer, reader)";
            }
        }
        List<String> problems = new ArrayList<>(0);
        withParts(value, (converter, part) -> {
            String problem = problems.isEmpty() ? converter.problemOf(part, isRegistered) : null;
            if (problem != null) {
                problems.add(problem);
            }
            return part;
        });
        return problems.isEmpty() ? null : problems.get(0);
    }

    private boolean comesBack(Object value) {
        Class<?> actual = value.getClass();
        if (actual == ArrayList.class || actual == HashSet.class || actual == HashMap.class) {
            return true;
        }
        Object general = generalViewOf(value);
        if (type.isInstance(general)) {
            return true;
        }
        Object copy = copyOf(general);
        return copy != null && sizeOf(copy) == sizeOf(value) && hasSameAddedFields(value, copy);
    }

    /* The fields that a class adds to a complete collection of the JDK are content. In other classes they hold the elements. */
    private boolean hasSameAddedFields(Object value, Object copy) {
        Class<?> base = type;
        while (base != null && !Reflection.isOfPlatform(base)) {
            base = base.getSuperclass();
        }
        return base == null
                || base == Object.class
                || Modifier.isAbstract(base.getModifiers())
                || Contents.storedFieldsOf(type).stream()
                        .allMatch(field ->
                                Contents.areExactlySame(Contents.valueOf(field, value), Contents.valueOf(field, copy)));
    }

    private static Object generalViewOf(Object container) {
        if (container instanceof List<?> list) {
            return Collections.unmodifiableList(list);
        }
        if (container instanceof Set<?> set) {
            return Collections.unmodifiableSet(set);
        }
        if (container instanceof Map<?, ?> map) {
            return Collections.unmodifiableMap(map);
        }
        return container instanceof Map.Entry<?, ?> entry ? new AbstractMap.SimpleImmutableEntry<>(entry) : container;
    }

    private static int sizeOf(Object container) {
        if (container instanceof Map<?, ?> map) {
            return map.size();
        }
        return container instanceof Collection<?> elements ? elements.size() : 1;
    }

    /* Returns the value itself unless the step replaces a part. */
    private Object withParts(Object value, Step step) {
        if (contents.isEmpty()) {
            boolean hasSpecificArgument = GenericType.argumentsOf(declared).stream()
                    .anyMatch(argument -> names(argument, CollectionConverter::isSpecific));
            return hasSpecificArgument && type.isInstance(value) ? withMembers(value, step) : value;
        }
        List<CollectionConverter> parts = ofContents;
        if (parts == null) {
            parts = contents.stream().map(CollectionConverter::of).toList();
            ofContents = parts;
        }
        CollectionConverter keys = parts.get(0);
        CollectionConverter values = parts.get(parts.size() - 1);
        if (!keys.isNeeded() && !values.isNeeded()) {
            return value;
        }
        boolean[] isChanged = {false};
        Step noting = (converter, part) -> {
            Object result = step.apply(converter, part);
            isChanged[0] |= result != part;
            return result;
        };
        Object copy = withContents(value, key -> noting.apply(keys, key), part -> noting.apply(values, part));
        return isChanged[0] ? copy : value;
    }

    private static Object withContents(Object value, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
        if (value instanceof Object[] array) {
            @Nullable Object[] copy = array.clone();
            for (int index = 0; index < copy.length; index++) {
                copy[index] = InlineClasses.unlessNull(values, array[index]);
            }
            return copy;
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return new AbstractMap.SimpleImmutableEntry<>(
                    InlineClasses.unlessNull(keys, entry.getKey()), InlineClasses.unlessNull(values, entry.getValue()));
        }
        return Wrappers.converted(value, keys, values);
    }

    /* An instance of a generic class was decoded without its type arguments. A plain object is completed in place. */
    private Object withMembers(Object value, Step step) {
        Type actual = value.getClass() == type ? declared : SealedTypes.withArguments(value.getClass(), declared);
        try {
            if (RecordType.describes(value.getClass())) {
                return withComponents(value, actual, step);
            }
            for (Field field : Contents.storedFieldsOf(value.getClass())) {
                Object part = field.get(value);
                Object result = part == null ? null : step.apply(of(field, actual), part);
                if (result != part) {
                    field.set(value, result);
                }
            }
            return value;
        } catch (ReflectiveOperationException
                | IllegalArgumentException closed) { // a class with a custom codec need not be accessible
            return value;
        }
    }

    private static Object withComponents(Object record, Type actual, Step step) throws InvocationTargetException {
        RecordType description = RecordType.of(record.getClass());
        @Nullable Object[] values = new Object[description.parts().size()];
        boolean isChanged = false;
        for (int index = 0; index < values.length; index++) {
            RecordPart component = description.parts().get(index);
            Object part = component.valueIn(record);
            values[index] =
                    part == null ? null : step.apply(of(GenericType.resolvedIn(component.genericType(), actual)), part);
            isChanged |= values[index] != part;
        }
        return isChanged ? description.construct(values) : record;
    }
}
