// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.document.PlainValues;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.SealedTypes;
import org.crdt4j.testkit.RecordEdit.Effect;
import org.jspecify.annotations.Nullable;

/** Makes random values of one type in a record, and random edits of them. */
interface Shape {

    /** Below this many collections and optional parts, all further ones are empty. That ends records which contain themselves. */
    int MAX_DEPTH = 4;

    /** The number of random values that a constructor is offered. */
    int ATTEMPTS = 500;

    @Nullable
    Object random(Random random, int depth);

    /** Returns one or a few edits for each part of a value. */
    List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth);

    /** Returns a text that shows all content of a value, whatever its {@code toString} and {@code equals} do. */
    static String textOf(@Nullable Object value) {
        return value instanceof String text ? '"' + text + '"' : String.valueOf(contentOf(value));
    }

    /** Returns the content of a value as maps and lists. Unlike JSON, it tells the cases of a sealed type apart. */
    static @Nullable Object contentOf(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return contentOf(optional.orElse(null));
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(contentOf(entry.getKey()), contentOf(entry.getValue()));
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> entries = new TreeMap<>();
            map.forEach((key, part) -> entries.put(String.valueOf(contentOf(key)), contentOf(part)));
            return entries;
        }
        if (value instanceof Collection<?> all) {
            List<@Nullable Object> elements = new ArrayList<>();
            (all instanceof Set ? all.stream().sorted(Comparator.comparing(Shape::textOf)) : all.stream())
                    .forEach(element -> elements.add(contentOf(element)));
            return elements;
        }
        if (value == null || !RecordType.describesWithObjects(value.getClass())) {
            return PlainValues.of(value);
        }
        Class<?> type = value.getClass();
        Map<String, @Nullable Object> parts = new LinkedHashMap<>();
        RecordType.of(type).parts().forEach(part -> parts.put(part.name(), contentOf(part.valueIn(value))));
        boolean isCase = Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .anyMatch(SealedTypes::isSealed);
        return isCase ? Map.of(type.getSimpleName(), parts) : parts;
    }

    static IllegalArgumentException refusalOfRandomValues(Class<?> type, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "the constructor of " + type.getName()
                        + " refuses random values: supply valid ones with RecordLaws.values",
                cause);
    }

    /** Makes random values. */
    interface Values {
        @Nullable
        Object apply(Random random);
    }

    /** Values without parts. */
    record Single(Values values) implements Shape {
        @Override
        public @Nullable Object random(Random random, int depth) {
            return values.apply(random);
        }

        @Override
        public List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth) {
            Object next = random(random, depth);
            return List.of(RecordEdit.of(
                    "becomes " + textOf(next), next == null ? Effect.REMOVES : Effect.CHANGES, any -> next));
        }
    }

    /** Values that are declared as one register. */
    record Whole(Shape content) implements Shape {
        @Override
        public @Nullable Object random(Random random, int depth) {
            return content.random(random, depth);
        }

        @Override
        public List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth) {
            return content.editsOf(value, random, depth).stream()
                    .map(RecordEdit::whole)
                    .toList();
        }
    }

    /** Values that may be absent, either as null or as an empty {@code Optional}. */
    record Absentable(Shape content, boolean isOptional) implements Shape {
        @Override
        public @Nullable Object random(Random random, int depth) {
            return wrapped(depth >= MAX_DEPTH || random.nextInt(4) == 0 ? null : content.random(random, depth + 1));
        }

        @Override
        public List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth) {
            Object present = unwrapped(value);
            if (present == null) {
                return new Single(any -> random(any, depth)).editsOf(value, random, depth);
            }
            List<RecordEdit> edits = new ArrayList<>(
                    List.of(RecordEdit.of("is removed", Effect.ofRemoving(present), any -> wrapped(null))));
            for (RecordEdit edit : content.editsOf(present, random, depth + 1)) {
                edits.add(new RecordEdit(edit.field(), edit.text(), edit.effect(), old -> changed(old, edit)));
            }
            return edits;
        }

        private @Nullable Object changed(@Nullable Object value, RecordEdit edit) {
            Object present = unwrapped(value);
            if (present == null) {
                throw new RecordEdit.Unfit(null);
            }
            return wrapped(edit.change().apply(present));
        }

        private @Nullable Object wrapped(@Nullable Object present) {
            return isOptional ? Optional.ofNullable(present) : present;
        }

        private @Nullable Object unwrapped(@Nullable Object value) {
            return isOptional && value instanceof Optional<?> optional ? optional.orElse(null) : value;
        }
    }

    /**
     * Records and data classes.
     *
     * @param shapes gives the shapes of the components on use, since a record may contain itself
     * @param id the component that is never edited, or null
     * @param supplied the instances of the application, or null
     */
    record OfRecord(
            Class<?> type,
            Supplier<List<Shape>> shapes,
            @Nullable String id,
            @Nullable Function<Random, ? extends @Nullable Object> supplied)
            implements Shape {

        @Override
        public Object random(Random random, int depth) {
            if (supplied != null) {
                return Objects.requireNonNull(supplied.apply(random), "a supplied record");
            }
            List<Shape> components = shapes.get();
            Throwable refusal = null;
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                try {
                    return construct(components.stream()
                            .map(shape -> shape.random(random, depth))
                            .toArray());
                } catch (RecordEdit.Unfit unfit) {
                    refusal = unfit.getCause();
                }
            }
            throw refusalOfRandomValues(type, refusal);
        }

        @Override
        public List<RecordEdit> editsOf(@Nullable Object value, Random random, int depth) {
            if (value == null) { // JSON has left a nested record out
                return new Single(any -> random(any, depth)).editsOf(null, random, depth);
            }
            List<RecordEdit> edits = new ArrayList<>();
            List<RecordPart> parts = RecordType.of(type).parts();
            List<Shape> components = shapes.get();
            for (int index = 0; index < parts.size(); index++) {
                RecordPart part = parts.get(index);
                if (!part.name().equals(id)) {
                    for (RecordEdit edit : components.get(index).editsOf(part.valueIn(value), random, depth)) {
                        edits.add(
                                edit.within(part.name(), part.name(), (record, change) -> with(record, part, change)));
                    }
                }
            }
            return edits;
        }

        private Object with(@Nullable Object record, RecordPart changed, RecordEdit.Change change) {
            Object old = Objects.requireNonNull(record);
            List<RecordPart> parts = RecordType.of(type).parts();
            @Nullable Object[] values = new @Nullable Object[parts.size()];
            for (int index = 0; index < values.length; index++) {
                values[index] = parts.get(index).valueIn(old);
            }
            values[parts.indexOf(changed)] = change.apply(changed.valueIn(old));
            return construct(values);
        }

        private Object construct(@Nullable Object[] values) {
            try {
                return RecordType.of(type).construct(Arrays.asList(values), new BitSet());
            } catch (InvocationTargetException refusal) {
                throw new RecordEdit.Unfit(refusal.getCause());
            }
        }
    }
}
