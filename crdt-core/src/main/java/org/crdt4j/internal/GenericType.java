// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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
