// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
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
