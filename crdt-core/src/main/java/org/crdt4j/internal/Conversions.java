// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Conversion} of a declared type whose values the codec does not know without a registration. Documents and registered
 * records use the same ones, at every depth: for {@linkplain KotlinValues Kotlin's own classes}, for value classes that are type arguments,
 * and for what is {@linkplain NamedForms stored by name}.
 */
public final class Conversions {

    private static final Conversion NONE = new InContainer(null, null);

    private Conversions() {}

    /** Returns the conversion of a type, or null if its values are stored as they are. */
    public static @Nullable Conversion of(Type declared) {
        return of(declared, false);
    }

    /** Returns the conversion of a part of a value that is stored by name. Its records and enums are stored by name too. */
    static Conversion ofPart(Type declared) {
        return Objects.requireNonNullElse(of(declared, true), NONE);
    }

    private static @Nullable Conversion of(Type declared, boolean isPart) {
        Class<?> type = GenericType.classOf(declared);
        if (DurationBits.isType(declared)) {
            return KotlinValues.ofDuration();
        }
        if (Wrappers.isContainer(type) && declared instanceof ParameterizedType) {
            List<Type> arguments = GenericType.argumentsOf(declared);
            Conversion values = of(arguments.get(arguments.size() - 1), isPart);
            Conversion keys = type == Map.class ? of(arguments.get(0), isPart) : null;
            return keys == null && values == null ? null : new InContainer(keys, values);
        }
        InlineClasses inline = InlineClasses.in(declared);
        if (inline != null) {
            return new Unwrapping(type, inline, Objects.requireNonNullElse(of(inline.stored(), isPart), NONE));
        }
        Conversion counterpart = KotlinValues.conversionOf(type);
        return counterpart != null ? counterpart : NamedForms.of(declared, isPart);
    }

    private record InContainer(
            @Nullable Conversion keys, @Nullable Conversion values) implements Conversion {

        @Override
        public Object stored(Object value, Registrations classes) {
            return converted(value, (conversion, part) -> conversion.stored(part, classes));
        }

        @Override
        public Object shown(Object stored, Registrations classes) {
            return converted(stored, (conversion, part) -> conversion.shown(part, classes));
        }

        private Object converted(Object container, BiFunction<Conversion, Object, Object> direction) {
            if (keys == null && values == null) {
                return container;
            }
            return Wrappers.converted(
                    container,
                    key -> keys == null ? key : direction.apply(keys, key),
                    value -> values == null ? value : direction.apply(values, value));
        }
    }

    private record Unwrapping(Class<?> type, InlineClasses inline, Conversion content) implements Conversion {

        @Override
        public Object stored(Object value, Registrations classes) {
            boolean isConverted = type.isInstance(value) && !classes.isRegistered(type);
            return isConverted ? content.stored(inline.unwrap().apply(value), classes) : value;
        }

        @Override
        public Object shown(Object stored, Registrations classes) {
            Object bits = UnsignedBits.resized(stored, inline.stored());
            Object unwrapped = type.isInstance(stored) ? null : content.shown(bits, classes);
            try {
                return unwrapped == null ? stored : inline.wrap().apply(unwrapped);
            } catch (IllegalArgumentException otherClass) {
                return stored;
            }
        }

        @Override
        public Class<?> storedClass() {
            return content.storedClass() != Object.class ? content.storedClass() : inline.storedClass();
        }
    }
}
