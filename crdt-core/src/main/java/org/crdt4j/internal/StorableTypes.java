// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds a class in a declared type that neither the codec nor a {@link Conversion} can store. Not thread-safe. */
public final class StorableTypes {

    /** Where a type is, which decides what is converted there. */
    private enum Position {
        /** In a field of a document, or in its lists and sets. Enums are stored by name. */
        FIELD,

        /** In a map or an optional. */
        CONTAINER,

        /** Inside a value that is stored by name. */
        NAMED,

        /** In an array, or in a specific class of collections. Nothing is converted. */
        PLAIN
    }

    /* A generic type can contain itself with ever larger arguments. */
    private static final int MAX_NAMED_TYPES = 1_000;

    private final Predicate<Class<?>> canStore;
    private final Set<Type> visited = new HashSet<>();

    private StorableTypes(Predicate<Class<?>> canStore) {
        this.canStore = canStore;
    }

    /**
     * Returns why the values of a type cannot be stored in a field of a document, if they cannot.
     *
     * @param canStore says whether the codec can store the values of a class, or of one of its subclasses
     */
    public static Optional<String> problemOf(Type declared, Predicate<Class<?>> canStore) {
        return new StorableTypes(canStore).in(declared, Position.FIELD);
    }

    /** Returns the refusal of a value with the name of the component or field that holds it. */
    public static IllegalArgumentException refusal(String member, IllegalArgumentException reason) {
        if (reason.getClass() != IllegalArgumentException.class) {
            return reason; // the application may catch it by its class
        }
        return new IllegalArgumentException(
                reason.getMessage() + " (in " + member + ")", reason.getCause() == null ? reason : reason.getCause());
    }

    private Optional<String> in(Type declared, Position position) {
        Class<?> type = GenericType.classOf(declared);
        List<Type> arguments = GenericType.argumentsOf(declared);
        if (type.isArray()) {
            return in(type.getComponentType(), Position.PLAIN);
        }
        if (Wrappers.isContainer(type)) {
            boolean isInValue = position == Position.FIELD && (type == Map.class || type == Optional.class);
            return inAll(arguments, isInValue ? Position.CONTAINER : position);
        }
        if (type.isPrimitive() || canStore.test(type)) {
            return Optional.empty();
        }
        if (type.getName().startsWith("java.") && !type.isEnum()) {
            boolean isCollection =
                    Stream.of(Collection.class, Map.class, Map.Entry.class).anyMatch(any -> any.isAssignableFrom(type));
            return isCollection || Modifier.isAbstract(type.getModifiers())
                    ? inAll(arguments, Position.PLAIN)
                    : unregistered(type);
        }
        if (position != Position.PLAIN) {
            return inConverted(declared, type, position);
        }
        boolean hasConversion = Conversions.of(declared) != null;
        return hasConversion
                ? Optional.of(type.getName() + " is not converted in an array or in a specific class of collections."
                        + " Declare a List, a Set or a Map of it, or register it")
                : unregistered(type);
    }

    private Optional<String> inConverted(Type declared, Class<?> type, Position position) {
        InlineClasses inline = InlineClasses.in(declared);
        if (inline != null) {
            return in(inline.stored(), position == Position.FIELD ? Position.CONTAINER : position);
        }
        if (KotlinValues.conversionOf(type) != null || (type.isEnum() && position != Position.CONTAINER)) {
            return Optional.empty();
        }
        boolean isSealed = SealedTypes.isSealed(type);
        if (!isSealed
                && !NamedForms.isTuple(type)
                && !(position == Position.NAMED && RecordType.describesWithObjects(type))) {
            return unregistered(type);
        }
        if (visited.size() > MAX_NAMED_TYPES || !visited.add(declared)) {
            return Optional.empty();
        }
        return isSealed ? inCases(declared) : inAll(NamedForms.componentsOf(declared), Position.NAMED);
    }

    private Optional<String> inCases(Type sealed) {
        Map<Class<?>, Type> cases = SealedTypes.casesOf(sealed);
        Map<String, Class<?>> byName = new HashMap<>();
        for (Class<?> type : cases.keySet()) {
            Class<?> other = byName.put(SealedTypes.nameOf(type), type);
            if (other != null) {
                return Optional.of("the cases " + other.getName() + " and " + type.getName()
                        + " have one name. Rename one of them");
            }
        }
        return inAll(cases.values(), Position.NAMED);
    }

    private Optional<String> inAll(Collection<Type> types, Position position) {
        return types.stream()
                .map(type -> in(type, position))
                .filter(Optional::isPresent)
                .findFirst()
                .orElse(Optional.empty());
    }

    private static Optional<String> unregistered(Class<?> type) {
        String remedy;
        if (RecordType.describesWithObjects(type)) {
            remedy = "Register it, since it is stored as a whole value here, or declare a List of it with @MergeById";
        } else if (type.isEnum() || type.getName().startsWith("java.")) {
            remedy = "Register it with the codec";
        } else {
            remedy =
                    "Make it a data class, or register it; a class of a library needs a custom codec. If it is a data class that R8 has processed, keep it with all members";
        }
        return Optional.of(type.getName() + " is not registered. " + remedy
                + ". In Spring Boot, crdt4j.values lists the registered classes");
    }
}
