// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A class with type arguments, as a Java record would declare it in the place of a Kotlin type.
 *
 * @param raw the class
 * @param arguments its type arguments
 */
public record GenericType(Type raw, List<Type> arguments) implements ParameterizedType {

    /** Replaces wildcards by their upper bounds. Kotlin compiles {@code List<Shape>} to {@code List<? extends Shape>} in some places. */
    static Type withoutWildcards(Type type) {
        if (type instanceof WildcardType wildcard) {
            return withoutWildcards(wildcard.getUpperBounds()[0]);
        }
        if (type instanceof ParameterizedType generic) {
            return new GenericType(
                    generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments())
                            .map(GenericType::withoutWildcards)
                            .toList());
        }
        return type;
    }

    /** Returns the class of a type, and {@code Object} for a type parameter. */
    static Class<?> classOf(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> known ? known : Object.class;
    }

    /** Returns the type arguments of a type, of which a class has none. */
    static List<Type> argumentsOf(Type type) {
        return type instanceof ParameterizedType generic ? List.of(generic.getActualTypeArguments()) : List.of();
    }

    /** Returns a type with arguments in the place of some type parameters. */
    static Type resolved(Type type, Map<Type, Type> arguments) {
        if (type instanceof ParameterizedType generic) {
            return new GenericType(
                    generic.getRawType(),
                    argumentsOf(type).stream()
                            .map(argument -> resolved(argument, arguments))
                            .toList());
        }
        return arguments.getOrDefault(type, type);
    }

    /** Returns the type of a member with the arguments of its owner in the place of their parameters. */
    static Type resolvedIn(Type member, Type owner) {
        List<Type> given = argumentsOf(owner);
        Type[] parameters = classOf(owner).getTypeParameters();
        Map<Type, Type> arguments = new HashMap<>();
        for (int index = 0; index < Math.min(given.size(), parameters.length); index++) {
            arguments.put(parameters[index], given.get(index));
        }
        return resolved(withoutWildcards(member), arguments);
    }

    /** Returns a supertype with the arguments that a type passes to it, such as {@code Iterable<String>} for {@code List<String>}. */
    public static Type asSupertype(Type type, Class<?> wanted) {
        Class<?> raw = classOf(type);
        if (raw == wanted) {
            return type;
        }
        return Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
                .filter(parent -> wanted.isAssignableFrom(classOf(parent)))
                .findFirst()
                .map(parent -> asSupertype(resolvedIn(parent, type), wanted))
                .orElse(wanted);
    }

    @Override
    public Type[] getActualTypeArguments() {
        return arguments.toArray(new Type[0]);
    }

    @Override
    public Type getRawType() {
        return raw;
    }

    @Override
    public @Nullable Type getOwnerType() {
        return null;
    }
}
