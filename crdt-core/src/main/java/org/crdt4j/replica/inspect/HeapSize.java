// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.map.KeptReads;
import org.crdt4j.platform.PerClass;
import org.crdt4j.platform.Reflection;
import org.crdt4j.replica.store.Published;
import org.crdt4j.replica.store.ReplicaSettings;
import org.crdt4j.replica.store.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * Measures the heap of a replica's state by following its references. The encoded size does not tell it: a byte of that takes between 1 and
 * more than 30 in memory, depending on the type. Assumes compressed pointers. Not thread-safe.
 */
public final class HeapSize {

    /* The classes of the JDK cannot be looked into, so its collections are counted by what they contain. Lambdas are not followed, since they
     * lead to listeners; nor is what replicas share. */

    private static final int HEADER = 12;
    private static final int ARRAY_HEADER = 16;
    private static final int REFERENCE = 4;
    private static final int COLLECTION = 56;
    private static final int LIST_ELEMENT = 6;
    private static final int HASHED_ELEMENT = 48;
    private static final int OPAQUE = 24;

    private enum Kind {
        SHARED,
        LEAF,
        ARRAY,
        FIELDS,
        /** A class of the JDK, or one that extends a collection of it. */
        CONTAINER
    }

    private record Shape(Kind kind, long bytes, List<Field> references) {}

    private static final PerClass<Shape> SHAPES = new PerClass<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return shapeOf(type);
        }
    };

    private final SeenObjects seen = new SeenObjects();
    private final Deque<Object> open = new ArrayDeque<>();
    private long bytes;

    private HeapSize() {}

    /** Returns the bytes. The caller holds the replica's lock. */
    public static long of(ReplicaState state) {
        return ofValue(state);
    }

    /** Returns the bytes of a value and of all that it refers to. */
    public static long ofValue(Object value) {
        Shape shape = SHAPES.get(value.getClass());
        if (shape.kind == Kind.LEAF) {
            return shape.bytes + contentOf(value);
        }
        HeapSize size = new HeapSize();
        size.add(value);
        while (!size.open.isEmpty()) {
            size.visit(size.open.pop());
        }
        return size.bytes;
    }

    /* Small leaves are most of the objects, so they are counted at each reference and not remembered. */
    private void add(@Nullable Object object) {
        if (object == null) {
            return;
        }
        Shape shape = SHAPES.get(object.getClass());
        if (shape.kind == Kind.LEAF) {
            long content = contentOf(object);
            bytes += content < COLLECTION || seen.add(object) ? shape.bytes + content : 0;
        } else if (shape.kind != Kind.SHARED && seen.add(object)) {
            open.push(object);
        }
    }

    private static long contentOf(Object leaf) {
        if (leaf instanceof CharSequence text) {
            return aligned(ARRAY_HEADER + (isLatin(text) ? 1L : 2L) * text.length());
        } else if (leaf instanceof BigInteger number) {
            return aligned(2 * ARRAY_HEADER + number.bitLength() / Byte.SIZE);
        } else if (leaf instanceof BigDecimal number) {
            return OPAQUE + contentOf(number.unscaledValue());
        } else if (leaf instanceof BitSet bits) {
            return ARRAY_HEADER + (long) bits.size() / Byte.SIZE;
        }
        return 0;
    }

    private static boolean isLatin(CharSequence text) {
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    private void visit(Object object) {
        Shape shape = SHAPES.get(object.getClass());
        if (shape.kind == Kind.ARRAY) {
            bytes += aligned(ARRAY_HEADER + shape.bytes * Array.getLength(object));
            if (object instanceof Object[] elements) {
                for (Object element : elements) {
                    add(element);
                }
            }
            return;
        }
        bytes += shape.bytes;
        for (Field field : shape.references) {
            try {
                add(field.get(object));
            } catch (IllegalAccessException closed) {
                throw new LinkageError("a field that was accessible is closed", closed);
            }
        }
        if (shape.kind == Kind.CONTAINER) {
            try {
                visitContent(object);
            } catch (ConcurrentModificationException changed) {
                // the application is changing a value, and the size is only an estimate
            }
        }
    }

    private void visitContent(Object container) {
        if (container instanceof Map<?, ?> map) {
            bytes += COLLECTION + (long) HASHED_ELEMENT * map.size();
            map.forEach((key, value) -> {
                add(key);
                add(value);
            });
        } else if (container instanceof Collection<?> elements) {
            bytes += (long) (elements instanceof Set ? HASHED_ELEMENT : LIST_ELEMENT) * elements.size();
            bytes += elements instanceof Set ? COLLECTION : ARRAY_HEADER;
            elements.forEach(this::add);
        } else if (container instanceof AtomicReferenceArray<?> array) {
            bytes += ARRAY_HEADER + (long) REFERENCE * array.length();
            for (int index = 0; index < array.length(); index++) {
                add(array.get(index));
            }
        } else if (container instanceof AtomicReference<?> reference) {
            add(reference.get());
        } else if (container instanceof Optional<?> optional) {
            optional.ifPresent(this::add);
        }
    }

    private static Shape shapeOf(Class<?> type) {
        if (isAnyOf(
                        type,
                        Enum.class,
                        Codec.class,
                        CrdtType.class,
                        ReplicaSettings.class,
                        KeptReads.Reader.class,
                        Published.class)
                || Reflection.isGenerated(type)) {
            return new Shape(Kind.SHARED, 0, List.of());
        } else if (type.isArray()) {
            return new Shape(Kind.ARRAY, width(type.getComponentType()), List.of());
        } else if (Reflection.isOfPlatform(type)) {
            boolean holdsOthers = isAnyOf(
                    type,
                    Map.class,
                    Collection.class,
                    AtomicReferenceArray.class,
                    AtomicReference.class,
                    Optional.class);
            return new Shape(holdsOthers ? Kind.CONTAINER : Kind.LEAF, OPAQUE, List.of());
        }
        long size = HEADER;
        List<Field> references = new ArrayList<>();
        Class<?> level = type;
        for (; !Reflection.isOfPlatform(level); level = level.getSuperclass()) {
            for (Field field : level.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                size += width(field.getType());
                if (!field.getType().isPrimitive() && Reflection.trySetAccessible(field)) {
                    references.add(field);
                } else if (!field.getType().isPrimitive()) {
                    size += 2 * COLLECTION; // a value of a module that is not open to this one
                }
            }
        }
        boolean extendsContainer = level != Object.class && !Modifier.isAbstract(level.getModifiers());
        return new Shape(extendsContainer ? Kind.CONTAINER : Kind.FIELDS, aligned(size), List.copyOf(references));
    }

    private static boolean isAnyOf(Class<?> type, Class<?>... kinds) {
        for (Class<?> kind : kinds) {
            if (kind.isAssignableFrom(type)) {
                return true;
            }
        }
        return false;
    }

    private static int width(Class<?> type) {
        if (type == long.class || type == double.class) {
            return Long.BYTES;
        } else if (type == byte.class || type == boolean.class) {
            return 1;
        }
        return type == char.class || type == short.class ? Short.BYTES : REFERENCE;
    }

    private static long aligned(long size) {
        return (size + 7) & -8L;
    }
}
