// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.crdt4j.crdt.WireInput;
import org.jspecify.annotations.Nullable;

/** Arrays other than {@code byte[]}. Arrays do not define {@code equals}, so they cannot be keys. */
final class ArrayValues {

    static final Map<Class<?>, Integer> TAGS = Map.of(
            boolean[].class, Tag.BOOLEANS,
            short[].class, Tag.SHORTS,
            int[].class, Tag.INTEGERS,
            long[].class, Tag.LONGS,
            float[].class, Tag.FLOATS,
            double[].class, Tag.DOUBLES,
            char[].class, Tag.CHARACTERS);

    /* the classes whose values have their own tag, by which arrays refer to their element class */
    private static final Map<Integer, Class<?>> ELEMENTS = elements();

    private static final Map<Class<?>, Integer> ELEMENT_TAGS = new HashMap<>();

    static {
        ELEMENTS.forEach((tag, type) -> ELEMENT_TAGS.put(type, tag));
    }

    private ArrayValues() {}

    /** Returns the format of a tag, or null if its values are of another kind. */
    static @Nullable ValueFormat<?> formatOf(int tag) {
        return switch (tag) {
            case Tag.BOOLEANS -> counted(ArrayValues::writeBooleans, ArrayValues::readBooleans);
            case Tag.SHORTS ->
                numbers(
                        Short.BYTES,
                        short[]::new,
                        (array, to) -> to.asShortBuffer().put(array),
                        (array, from) -> from.asShortBuffer().get(array));
            case Tag.INTEGERS ->
                numbers(
                        Integer.BYTES,
                        int[]::new,
                        (array, to) -> to.asIntBuffer().put(array),
                        (array, from) -> from.asIntBuffer().get(array));
            case Tag.LONGS ->
                numbers(
                        Long.BYTES,
                        long[]::new,
                        (array, to) -> to.asLongBuffer().put(array),
                        (array, from) -> from.asLongBuffer().get(array));
            case Tag.FLOATS ->
                numbers(
                        Float.BYTES,
                        float[]::new,
                        (array, to) -> to.asFloatBuffer().put(array),
                        (array, from) -> from.asFloatBuffer().get(array));
            case Tag.DOUBLES ->
                numbers(
                        Double.BYTES,
                        double[]::new,
                        (array, to) -> to.asDoubleBuffer().put(array),
                        (array, from) -> from.asDoubleBuffer().get(array));
            case Tag.CHARACTERS ->
                numbers(
                        Character.BYTES,
                        char[]::new,
                        (array, to) -> to.asCharBuffer().put(array),
                        (array, from) -> from.asCharBuffer().get(array));
            case Tag.OBJECTS -> counted(ArrayValues::writeObjects, ArrayValues::readObjects);
            default -> null;
        };
    }

    private static Map<Integer, Class<?>> elements() {
        Map<Integer, Class<?>> elements = new HashMap<>();
        List.of(Scalars.TAGS, Times.TAGS, Platform.TAGS, TAGS)
                .forEach(tags -> tags.forEach((type, tag) -> elements.put(tag, type)));
        elements.put(Tag.NULL, Object.class);
        elements.put(Tag.TRUE, Boolean.class);
        elements.put(Tag.TEXT, String.class);
        elements.put(Tag.LIST, List.class);
        elements.put(Tag.SET, Set.class);
        elements.put(Tag.MAP, Map.class);
        elements.put(Tag.PRESENT, Optional.class);
        return Map.copyOf(elements);
    }

    private static <A> LengthPrefixed<A> counted(BiConsumer<A, ValueWriter> writer, Function<ValueReader, A> reader) {
        return new LengthPrefixed<>(
                (array, out) -> {
                    checkNoKey(array, out);
                    writer.accept(array, out);
                },
                in -> {
                    checkNoKey(in);
                    return reader.apply(in);
                });
    }

    /** Refuses an array as a key. */
    static void checkNoKey(Object array, ValueWriter out) {
        if (out.isKey()) {
            throw new IllegalArgumentException("an array (" + array.getClass().getSimpleName()
                    + ") is compared by identity, so it cannot be a key or an element: use a List, or a record that"
                    + " defines equals");
        }
    }

    /** Refuses an array as a key. */
    static void checkNoKey(ValueReader in) {
        if (in.isKey()) {
            throw WireInput.corrupt("an array as a key or an element");
        }
    }

    private static <A> LengthPrefixed<A> numbers(
            int width, Function<Integer, A> maker, BiConsumer<A, ByteBuffer> put, BiConsumer<A, ByteBuffer> get) {
        return counted(
                (array, out) -> {
                    out.bytes().require((long) width * Array.getLength(array));
                    ByteBuffer bytes = ByteBuffer.allocate(width * Array.getLength(array));
                    put.accept(array, bytes);
                    out.bytes().write(bytes.array());
                },
                in -> {
                    int length = in.bytes().remaining();
                    if (length % width != 0) {
                        throw WireInput.corrupt(length + " bytes of numbers of " + width + " bytes");
                    }
                    A array = maker.apply(length / width);
                    get.accept(
                            array,
                            ByteBuffer.wrap(in.bytes().bytes(), in.bytes().position(), length));
                    in.bytes().skip(length);
                    return array;
                });
    }

    private static void writeBooleans(boolean[] array, ValueWriter out) {
        for (boolean each : array) {
            out.bytes().write(each ? 1 : 0);
        }
    }

    private static boolean[] readBooleans(ValueReader in) {
        boolean[] array = new boolean[in.bytes().remaining()];
        for (int index = 0; index < array.length; index++) {
            array[index] = in.bytes().readCount(1) == 1;
        }
        return array;
    }

    /* writes the number of dimensions, the element class, then the elements */
    private static void writeObjects(@Nullable Object[] array, ValueWriter out) {
        int dimensions = 1;
        Class<?> element = array.getClass().getComponentType();
        while (element.isArray() && !ELEMENT_TAGS.containsKey(element)) {
            element = element.getComponentType();
            dimensions++;
        }
        out.bytes().writeVarint(dimensions);
        out.bytes().writeVarint(elementId(element, out, array));
        out.writeSize(array.length);
        for (Object each : array) {
            out.writePart(each);
        }
    }

    private static int elementId(Class<?> element, ValueWriter out, Object array) {
        Integer tag = ELEMENT_TAGS.get(element);
        int id = tag != null ? tag : out.idOf(element);
        if (id < 0) {
            throw new IllegalArgumentException("an array of " + element.getName() + " ("
                    + array.getClass().getSimpleName()
                    + "), which is not a registered class: use a List, or register the array with a codec of its own, "
                    + "Codec.builder().register(" + array.getClass().getSimpleName() + ".class, id, writer, reader)");
        }
        return id;
    }

    private static @Nullable Object[] readObjects(ValueReader in) {
        long dimensions = in.bytes().readCount(in.bytes().limits().maxDepth());
        if (dimensions == 0) {
            throw WireInput.corrupt("an array without dimensions");
        }
        long id = in.bytes().readCount();
        Class<?> element = id < Codec.Builder.FIRST_ID ? ELEMENTS.get((int) id) : in.classOf(id);
        if (element == null) {
            throw UnusableValues.unknownTag((int) id);
        }
        for (long left = dimensions - 1; left > 0; left--) {
            element = Array.newInstance(element, 0).getClass();
        }
        @Nullable Object[] array = (Object[]) Array.newInstance(element, in.readSize());
        for (int index = 0; index < array.length; index++) {
            Object each = in.readPart();
            if (each != null && !element.isInstance(each)) {
                throw WireInput.corrupt("an element of another class in an array of " + element.getName());
            }
            array[index] = each;
        }
        return array;
    }
}
