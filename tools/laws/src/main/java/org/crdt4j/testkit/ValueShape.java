// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.Conversion;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.SealedTypes;
import org.jspecify.annotations.Nullable;

/** Makes values that have parts but are always replaced as a whole: cases of sealed types, arrays, entries and plain objects. */
interface ValueShape extends Shape {

    @Override
    default List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth) {
        return new Single(any -> random(any, depth)).editsOf(value, random, depth);
    }

    /** Returns the shape of a type with several classes. Deep inside a value, it prefers those that do not contain the type again. */
    static ValueShape ofCases(Class<?> type, List<? extends Type> cases, Function<Type, Shape> shapes) {
        List<? extends Type> ending = cases.stream()
                .filter(each -> !contains(Shapes.classOf(each), type, new HashSet<>()))
                .toList();
        return (random, depth) -> {
            List<? extends Type> choices = depth < MAX_DEPTH || ending.isEmpty() ? cases : ending;
            return shapes.apply(choices.get(random.nextInt(choices.size()))).random(random, depth + 1);
        };
    }

    private static boolean contains(Class<?> outer, Class<?> type, Set<Class<?>> visited) {
        if (!visited.add(outer)) {
            return false;
        }
        Stream<Class<?>> parts = RecordType.describes(outer)
                ? RecordType.of(outer).parts().stream().map(RecordPart::type)
                : SealedTypes.casesOf(outer).keySet().stream();
        return parts.anyMatch(part -> part == type || contains(part, type, visited));
    }

    static ValueShape ofArray(Class<?> element, Shape elements) {
        return (random, depth) -> {
            Object array = Array.newInstance(element, depth >= MAX_DEPTH ? 0 : random.nextInt(4));
            for (int index = 0; index < Array.getLength(array); index++) {
                Array.set(array, index, elements.random(random, depth + 1));
            }
            return array;
        };
    }

    /** Returns the shape of the values that are made of a list of parts, which may be refused as invalid. */
    static ValueShape of(Class<?> type, List<Shape> parts, Function<List<Object>, Object> create) {
        return (random, depth) -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return create.apply(parts.stream()
                            .map(part -> Objects.requireNonNull(part.random(random, depth)))
                            .toList());
                } catch (Conversion.Invalid refusal) {
                    if (attempt == ATTEMPTS) {
                        throw Shape.refusalOfRandomValues(type, refusal.getCause());
                    }
                }
            }
        };
    }

    /** Returns the shape of a plain class. Deep inside a value, its fields of other such classes keep their initial values. */
    static ValueShape ofPlain(Class<?> type, Function<Field, Shape> shapes) {
        return (random, depth) -> {
            try {
                Constructor<?> constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                Object object = constructor.newInstance();
                for (Field field : Contents.storedFieldsOf(type)) {
                    Shape shape = shapes.apply(field);
                    if (depth < 2 * MAX_DEPTH || !(shape instanceof ValueShape)) {
                        field.set(object, shape.random(random, depth + 1));
                    }
                }
                return object;
            } catch (ReflectiveOperationException failure) {
                throw Shape.refusalOfRandomValues(type, failure);
            }
        };
    }
}
