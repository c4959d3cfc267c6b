// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a type with Kotlin's value classes and the type that has the wrapped classes in their place. The compiler does that for
 * most properties, but not inside a collection, or for a nullable value class that wraps a primitive.
 *
 * @param stored the type without value classes
 * @param unwrap converts a value of the declared type to the stored type
 * @param wrap converts it back
 */
public record InlineClasses(Type stored, UnaryOperator<Object> unwrap, UnaryOperator<Object> wrap) {

    private static final Set<Type> CONTAINERS = Set.of(List.class, Set.class, Collection.class, Map.class);

    /** Returns the conversion for a type without wildcards, or null if it needs none. */
    static @Nullable InlineClasses in(Type declared) {
        if (declared instanceof ParameterizedType generic) {
            return CONTAINERS.contains(generic.getRawType()) ? inContainer(generic) : in(generic.getRawType());
        }
        return declared instanceof Class<?> type && !type.getName().startsWith("java.") ? ofValueClass(type) : null;
    }

    private static InlineClasses orUnchanged(Type declared) {
        InlineClasses found = in(declared);
        return found != null ? found : new InlineClasses(declared, value -> value, value -> value);
    }

    /** Returns the class of the stored type. */
    Class<?> storedClass() {
        Type raw = stored instanceof ParameterizedType generic ? generic.getRawType() : stored;
        return raw instanceof Class<?> type ? type : Object.class;
    }

    private static @Nullable InlineClasses ofValueClass(Class<?> type) {
        Method unbox;
        Method box;
        try {
            unbox = type.getDeclaredMethod("unbox-impl");
            box = type.getDeclaredMethod("box-impl", unbox.getReturnType());
        } catch (NoSuchMethodException otherClass) {
            return null;
        }
        RecordType.open(type, List.of(unbox, box));
        Class<?> wrapped = unbox.getReturnType();
        InlineClasses content = orUnchanged(
                wrapped.isPrimitive() ? MethodType.methodType(wrapped).wrap().returnType() : contentOf(type));
        return new InlineClasses(
                content.stored,
                value -> content.unwrap.apply(call(unbox, value)),
                value -> call(box, null, content.wrap.apply(value)));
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
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
        if (result == null) {
            throw new IllegalArgumentException("cannot store a "
                    + method.getDeclaringClass().getName() + " that wraps null: make the property nullable instead");
        }
        return result;
    }

    private static @Nullable InlineClasses inContainer(ParameterizedType declared) {
        List<Type> arguments = List.of(declared.getActualTypeArguments());
        List<InlineClasses> parts =
                arguments.stream().map(InlineClasses::orUnchanged).toList();
        List<Type> stored = parts.stream().map(InlineClasses::stored).toList();
        if (stored.equals(arguments)) {
            return null;
        }
        InlineClasses first = parts.get(0);
        InlineClasses last = parts.get(parts.size() - 1);
        return new InlineClasses(
                new GenericType(declared.getRawType(), stored),
                value -> converted(value, first.unwrap, last.unwrap),
                value -> converted(value, first.wrap, last.wrap));
    }

    /* Anything that is no collection stays as it is, so that the constructor refuses it. */
    private static Object converted(Object container, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
        if (container instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            map.forEach((key, value) -> entries.put(unlessNull(keys, key), unlessNull(values, value)));
            return Collections.unmodifiableMap(entries);
        }
        if (container instanceof Collection<?> collection) {
            List<@Nullable Object> elements = new ArrayList<>(collection.size());
            collection.forEach(element -> elements.add(unlessNull(values, element)));
            return container instanceof Set
                    ? Collections.unmodifiableSet(new LinkedHashSet<>(elements))
                    : Collections.unmodifiableList(elements);
        }
        return container;
    }

    static @Nullable Object unlessNull(UnaryOperator<Object> conversion, @Nullable Object value) {
        return value == null ? null : conversion.apply(value);
    }
}
