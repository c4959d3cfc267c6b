// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.crdt4j.platform.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a type of Kotlin and the type that a Java record has in its place: the wrapped classes in the place of value classes, and
 * the JDK's collections in the place of the immutable ones of kotlinx. The compiler unwraps most properties itself, but not inside a
 * collection, or a nullable value class that wraps a primitive.
 *
 * @param stored the type of the Java record
 * @param unwrap converts a value of the declared type to the stored type
 * @param wrap converts it back, and throws {@link Conversion.Invalid} if the {@code init} block of a value class refuses it
 */
public record InlineClasses(Type stored, UnaryOperator<Object> unwrap, UnaryOperator<Object> wrap) {

    /** Marks an object that stands for a collection which was not read. It has the declared class, and is not converted. */
    public interface Placeholder {}

    private static final PerClass<Optional<InlineClasses>> OF_VALUE_CLASSES = new PerClass<>() {
        @Override
        protected Optional<InlineClasses> computeValue(Class<?> type) {
            return Optional.ofNullable(unboxOf(type)).map(unbox -> ofBoxed(type, unbox));
        }
    };

    /** Returns the conversion for a type without wildcards, or null if it needs none. */
    public static @Nullable InlineClasses in(Type declared) {
        Class<?> type = GenericType.classOf(declared);
        if (declared instanceof ParameterizedType && Wrappers.isCollection(KotlinValues.plainCollectionOf(type))) {
            return inCollection(type, GenericType.argumentsOf(declared));
        }
        return type.getName().startsWith("java.")
                ? null
                : OF_VALUE_CLASSES.get(type).orElse(null);
    }

    /**
     * Returns the conversion for a field, or null if it needs none.
     *
     * @param valueClass the value class that Kotlin declares for the field, or null
     */
    static @Nullable InlineClasses in(Type field, @Nullable Class<?> valueClass) {
        return valueClass == null || valueClass == GenericType.classOf(field)
                ? in(field)
                : ofUnboxed(valueClass, field);
    }

    /** Returns what an instance of a value class wraps, and any other value as it is. */
    public static Object unwrapped(Object value) {
        InlineClasses inline = in(value.getClass());
        return inline == null ? value : inline.unwrap.apply(value);
    }

    static boolean isValueClass(Class<?> type) {
        return unboxOf(type) != null;
    }

    private static @Nullable Method unboxOf(Class<?> type) {
        try {
            return type.getDeclaredMethod("unbox-impl");
        } catch (NoSuchMethodException
                | LinkageError otherClass) { // its methods may name classes of a library that is absent
            return null;
        }
    }

    private static InlineClasses orUnchanged(Type declared, @Nullable InlineClasses found) {
        return found != null ? found : new InlineClasses(declared, value -> value, value -> value);
    }

    /** Returns the class of the stored type. */
    Class<?> storedClass() {
        return GenericType.classOf(stored);
    }

    private static InlineClasses ofBoxed(Class<?> type, Method unbox) {
        Class<?> wrapped = unbox.getReturnType();
        Method box = staticMethod(type, "box-impl", wrapped);
        RecordType.open(type, List.of(unbox));
        InlineClasses content = ofUnboxed(type, wrapped.isPrimitive() ? Wrappers.boxed(wrapped) : contentOf(type));
        return new InlineClasses(
                content.stored,
                value -> content.unwrap.apply(call(unbox, value)),
                value -> call(box, null, content.wrap.apply(value)));
    }

    /* Converts what the compiler has in the place of a value class. That may wrap another one, which is then unboxed too. */
    private static InlineClasses ofUnboxed(Class<?> type, Type unboxed) {
        if (type.getName().equals(KotlinValues.DURATION)) {
            return orUnchanged(DurationBits.typeOf(GenericType.classOf(unboxed)), null);
        }
        if (type.getName().matches("kotlin\\.U(Byte|Short|Int|Long)")) {
            /* Reflection would widen the bits of a smaller unsigned number with their sign. */
            Type bits = new GenericType(unboxed, List.of(UnsignedBits.class));
            return new InlineClasses(bits, value -> value, value -> UnsignedBits.resized(value, bits));
        }
        InlineClasses content = orUnchanged(
                unboxed, in(unboxed, KotlinMetadata.valueClassWrappedBy(type).orElse(null)));
        if (type.getName().startsWith("kotlin.")) { // Kotlin's own classes check nothing
            return content;
        }
        Method init = staticMethod(
                type, "constructor-impl", Objects.requireNonNull(unboxOf(type)).getReturnType());
        return new InlineClasses(content.stored, content.unwrap, value -> call(init, null, content.wrap.apply(value)));
    }

    private static Method staticMethod(Class<?> type, String name, Class<?> parameter) {
        try {
            Method method = type.getDeclaredMethod(name, parameter);
            RecordType.open(type, List.of(method));
            return method;
        } catch (NoSuchMethodException removed) {
            throw Shrinking.refusal(type, "its method " + name + " is missing");
        }
    }

    /* only the field has the type arguments */
    private static Type contentOf(Class<?> valueClass) {
        return Arrays.stream(valueClass.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .findAny()
                .map(field -> GenericType.withoutWildcards(Shrinking.typeOf(field)))
                .orElseThrow(() -> Shrinking.refusal(valueClass, "its field is missing"));
    }

    private static Object call(Method method, @Nullable Object target, Object... arguments) {
        Object result;
        try {
            result = method.invoke(target, arguments);
        } catch (InvocationTargetException refusal) {
            throw new Conversion.Invalid(refusal);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
        if (result == null) {
            throw new IllegalArgumentException("cannot store a "
                    + method.getDeclaringClass().getName() + " that wraps null: make the property nullable instead");
        }
        return result;
    }

    private static @Nullable InlineClasses inCollection(Class<?> type, List<Type> arguments) {
        List<InlineClasses> parts = arguments.stream()
                .map(argument -> orUnchanged(argument, in(argument)))
                .toList();
        Class<?> plain = KotlinValues.plainCollectionOf(type);
        Type stored =
                new GenericType(plain, parts.stream().map(InlineClasses::stored).toList());
        UnaryOperator<Object> copy = plain == type ? value -> value : KotlinValues.copierTo(type);
        if (GenericType.argumentsOf(stored).equals(arguments)) {
            return plain == type ? null : new InlineClasses(stored, value -> value, copy);
        }
        InlineClasses first = parts.get(0);
        InlineClasses last = parts.get(parts.size() - 1);
        return new InlineClasses(
                stored,
                value -> Wrappers.converted(value, first.unwrap, last.unwrap),
                value -> copy.apply(Wrappers.converted(value, first.wrap, last.wrap)));
    }

    static @Nullable Object unlessNull(UnaryOperator<Object> conversion, @Nullable Object value) {
        return value == null || value instanceof Placeholder ? value : conversion.apply(value);
    }
}
