// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.GenericType;

/**
 * A type that stands in the place of a type parameter of a record. It is kept apart from the same type written out, since releases up to
 * 0.4.0 took it for {@code Object} and stored its values whole.
 *
 * @param type the type, which is no argument itself
 */
record TypeArgument(Type type) implements Type {

    /** Returns the known arguments of a record's type, by their parameters. */
    static Map<Type, Type> allOf(Type record) {
        Map<Type, Type> arguments = new HashMap<>();
        Type[] parameters = ValueForm.rawClass(record).getTypeParameters();
        if (plain(record) instanceof ParameterizedType generic) {
            for (int index = 0; index < parameters.length; index++) {
                Type argument = generic.getActualTypeArguments()[index];
                if (!(argument instanceof TypeVariable || argument instanceof WildcardType)) {
                    arguments.put(parameters[index], new TypeArgument(argument));
                }
            }
        }
        return arguments;
    }

    /** Returns the type of a component with some arguments in the place of their parameters. */
    static Type resolve(Type declared, Map<Type, Type> arguments) {
        return arguments.isEmpty() ? declared : replaced(declared, type -> arguments.getOrDefault(type, type));
    }

    /** Returns a type as it would be written out. */
    static Type plain(Type declared) {
        return replaced(declared, type -> type instanceof TypeArgument argument ? argument.type : type);
    }

    private static Type replaced(Type declared, UnaryOperator<Type> replacement) {
        if (declared instanceof ParameterizedType generic) {
            return new GenericType(
                    generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments())
                            .map(argument -> replaced(argument, replacement))
                            .toList());
        }
        return replacement.apply(declared);
    }
}
