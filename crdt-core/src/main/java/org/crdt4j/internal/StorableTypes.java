// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the classes in declared types that neither the codec nor a {@link Conversion} can store. Not thread-safe. */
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

    private static final String IN_SPRING = ". In Spring Boot, crdt4j.values lists the registered classes";

    private final Predicate<Class<?>> canStore;

    /* null unless the components of registered records are searched too */
    private final @Nullable Predicate<Class<?>> storesComponents;

    private final Set<List<?>> visited = new HashSet<>();
    private final Map<Class<?>, String> problems = new LinkedHashMap<>();

    /* names the component that is being searched, if there is one */
    private String member = "";

    private StorableTypes(Predicate<Class<?>> canStore, @Nullable Predicate<Class<?>> storesComponents) {
        this.canStore = canStore;
        this.storesComponents = storesComponents;
    }

    /**
     * Returns why the values of a type cannot be stored in a field of a document, if they cannot.
     *
     * @param canStore says whether the codec can store the values of a class, or of one of its subclasses
     */
    public static Optional<String> problemOf(Type declared, Predicate<Class<?>> canStore) {
        StorableTypes search = new StorableTypes(canStore, null);
        search.in(declared, Position.FIELD);
        return search.problems.values().stream().findFirst().map(problem -> problem + IN_SPRING);
    }

    /**
     * Returns a search that also enters the records which are stored whole, so that it finds all missing classes at once.
     *
     * @param canStore says whether the codec can store the values of a class, or of one of its subclasses
     * @param storesComponents says whether a record is registered without a custom codec
     */
    public static StorableTypes forAllParts(Predicate<Class<?>> canStore, Predicate<Class<?>> storesComponents) {
        return new StorableTypes(canStore, storesComponents);
    }

    /** Searches the type of a component that is stored in a field of a document. */
    public void addField(Type declared, String component) {
        member = component;
        in(declared, Position.FIELD);
    }

    /** Searches the class of a value that is stored outside documents. */
    public void addValue(Class<?> type) {
        member = "";
        in(type, Position.PLAIN);
    }

    /** Returns the number of classes that were found. */
    public int size() {
        return problems.size();
    }

    /**
     * Throws one exception that lists the classes that were found, after the other problems of a record, unless there are none.
     *
     * @throws IllegalArgumentException if there is any problem
     */
    public void refuseAny(Class<?> record, List<String> others) {
        Set<String> all = new LinkedHashSet<>(others);
        all.addAll(problems.values());
        if (!all.isEmpty()) {
            String list = all.size() == 1
                    ? all.iterator().next()
                    : record.getName() + " cannot be stored, for " + all.size() + " reasons:\n- "
                            + String.join("\n- ", all);
            throw new IllegalArgumentException(problems.isEmpty() ? list : list + IN_SPRING);
        }
    }

    /** Returns the refusal of a value with the name of the component or field that holds it. */
    public static IllegalArgumentException refusal(String member, IllegalArgumentException reason) {
        if (reason.getClass() != IllegalArgumentException.class) {
            return reason; // the application may catch it by its class
        }
        return new IllegalArgumentException(
                reason.getMessage() + " (in " + member + ")", reason.getCause() == null ? reason : reason.getCause());
    }

    private void in(Type declared, Position position) {
        Class<?> type = GenericType.classOf(declared);
        List<Type> arguments = GenericType.argumentsOf(declared);
        boolean isOfJava = type.getName().startsWith("java.") && !type.isEnum();
        if (type.isArray()) {
            in(type.getComponentType(), Position.PLAIN);
        } else if (Wrappers.isContainer(type)) {
            boolean isInValue = position == Position.FIELD && (type == Map.class || type == Optional.class);
            arguments.forEach(argument -> in(argument, isInValue ? Position.CONTAINER : position));
        } else if (type.isPrimitive() || type == Void.class || canStore.test(type)) {
            inRegistered(declared, type, position);
        } else if ((isOfJava && Modifier.isAbstract(type.getModifiers()))
                || (isCollection(type) && (isOfJava || storesComponents != null))) {
            arguments.forEach(argument -> in(argument, isOfJava ? Position.PLAIN : Position.NAMED));
        } else if (!isOfJava && position != Position.PLAIN) {
            inConverted(declared, type, position);
        } else if (!isOfJava && Conversions.of(declared) != null) {
            add(
                    type,
                    "is not converted in an array or in a specific class of collections",
                    "Declare a List, a Set or a Map of it, or register it");
        } else {
            unregistered(declared, type);
        }
    }

    private static boolean isCollection(Class<?> type) {
        return Stream.of(Collection.class, Map.class, Map.Entry.class).anyMatch(any -> any.isAssignableFrom(type));
    }

    /* A sealed type counts as storable if one of its cases is registered. */
    private void inRegistered(Type declared, Class<?> type, Position position) {
        if (storesComponents != null && storesComponents.test(type)) {
            inComponents(declared, Position.CONTAINER);
        } else if (storesComponents != null && position != Position.PLAIN && SealedTypes.isSealed(type)) {
            inCases(declared);
        }
    }

    private void inConverted(Type declared, Class<?> type, Position position) {
        InlineClasses inline = InlineClasses.in(declared);
        if (inline != null) {
            in(inline.stored(), position == Position.FIELD ? Position.CONTAINER : position);
        } else if (SealedTypes.isSealed(type)) {
            inCases(declared);
        } else if (NamedForms.isTuple(type) || (position == Position.NAMED && RecordType.describesWithObjects(type))) {
            inComponents(declared, Position.NAMED);
        } else if (KotlinValues.conversionOf(type) == null && (!type.isEnum() || position == Position.CONTAINER)) {
            unregistered(declared, type);
        }
    }

    private boolean isNew(Type declared, Position position) {
        return visited.size() <= MAX_NAMED_TYPES && visited.add(List.of(declared, position));
    }

    private void inComponents(Type record, Position position) {
        if (!isNew(record, position)) {
            return;
        }
        Class<?> type = GenericType.classOf(record);
        List<String> names = RecordType.of(type).names();
        List<Type> components = NamedForms.componentsOf(record);
        String outer = member;
        for (int index = 0; index < components.size(); index++) {
            if (storesComponents != null && !NamedForms.isTuple(type)) {
                member = type.getName() + "." + names.get(index);
            }
            in(components.get(index), position);
        }
        member = outer;
    }

    private void inCases(Type sealed) {
        if (!isNew(sealed, Position.NAMED)) {
            return;
        }
        Map<Class<?>, Type> cases = SealedTypes.casesOf(sealed);
        Map<String, Class<?>> byName = new HashMap<>();
        for (Class<?> type : cases.keySet()) {
            Class<?> other = canStore.test(type) ? null : byName.put(SealedTypes.nameOf(type), type);
            if (other != null) {
                problems.putIfAbsent(
                        type,
                        "the cases " + other.getName() + " and " + type.getName()
                                + " have one name. Rename one of them");
            }
        }
        cases.values().forEach(each -> in(each, Position.NAMED));
    }

    private void unregistered(Type declared, Class<?> type) {
        String call = "Codec.builder().register(" + type.getSimpleName() + ".class, id";
        String remedy;
        if (RecordType.describesWithObjects(type)) {
            remedy = "Register it, since it is stored as a whole value here: " + call + ")"
                    + ". In the record of a document, a List of it with @MergeById needs no registration";
        } else if (type.isEnum()) {
            remedy = "Register it with the codec: " + call + ")";
        } else if (type.getName().startsWith("java.")) {
            remedy = "Register it with the codec: " + call
                    + ", writer, reader) converts it to a value that can be stored";
        } else if (Modifier.isAbstract(type.getModifiers())) {
            remedy = "Make it a sealed type, or register the classes that implement it";
        } else {
            remedy = "Make it a record or a data class, or register it: " + call
                    + "). A class of a library needs a custom codec."
                    + " If it is a data class that R8 has processed, keep it with all members";
        }
        add(type, "is not registered", remedy);
        if (storesComponents != null && RecordType.describes(type) && isAccessible(type)) {
            inComponents(declared, Position.CONTAINER);
        }
    }

    private static boolean isAccessible(Class<?> record) {
        try {
            return !RecordType.of(record).parts().isEmpty();
        } catch (IllegalArgumentException closed) { // such a record needs a custom codec
            return false;
        }
    }

    private void add(Class<?> type, String problem, String remedy) {
        problems.putIfAbsent(
                type,
                type.getName() + " " + problem + (member.isEmpty() ? "" : " (in " + member + ")") + ". " + remedy);
    }
}
