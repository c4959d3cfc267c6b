// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import org.crdt4j.platform.PerClass;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/** Finds the values in which nothing can change, at any depth. A replica shares them with the application instead of copying them. Thread-safe. */
public enum ImmutableValues {
    /** Values that the application passes. A read-only view can still be changed by its owner, and a comparator has to be checked. */
    WRITTEN,
    /** Like {@link #WRITTEN}, for keys and elements, which must also be equal to their copies. */
    KEYS,
    /** Values that a replica holds. The application cannot reach what a read-only view inside of one shows. */
    STORED;

    /** A value of at least this many parts is searched when it is stored or decoded, and a read only looks up the result. */
    public static final int LARGE = 64;

    /* The results for STORED. A smaller value has none, since a note would take more heap than it saves time. */
    private static final InstanceNotes<Boolean> DECIDED = new InstanceNotes<>();

    /** A field whose type does not prove that its value is immutable. Its type may prove that for the elements. */
    private record Part(Function<Object, @Nullable Object> reader, boolean hasImmutableElements) {}

    /**
     * What a class says about its instances.
     *
     * @param isBean whether it is a class with a constructor without arguments, whose collections the application expects to change
     */
    private record Shape(boolean isFinal, boolean hasEquals, boolean isBean, List<Part> parts) {}

    private static final Shape CHANGEABLE = new Shape(false, false, false, List.of());

    private static final PerClass<Shape> SHAPES = new PerClass<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            if (type.getName().startsWith("org.crdt4j.causality.")) { // the dots and times in entries and operations
                return new Shape(true, true, false, List.of());
            } else if (type.isArray() || Reflection.isOfPlatform(type)) {
                return CHANGEABLE;
            }
            try {
                return RecordType.describes(type) ? ofRecord(type) : ofClass(type);
            } catch (IllegalArgumentException closed) { // a record with a custom codec need not be accessible
                return CHANGEABLE;
            }
        }
    };

    /** How the instances of a class are searched. One look-up of this is much faster than tests for several interfaces. */
    private enum Form {
        IMMUTABLE,
        INDEXED_LIST,
        COLLECTION,
        MAP,
        OTHER
    }

    private record Kind(Form form, Mutability mutability, boolean isSorted) {}

    private static final PerClass<Kind> KINDS = new PerClass<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            boolean isSorted = SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type);
            return new Kind(formOf(type), Mutability.ofClass(type), isSorted);
        }
    };

    private static Form formOf(Class<?> type) {
        if (Mutability.ofClass(type) == Mutability.IMMUTABLE) {
            return Form.IMMUTABLE;
        } else if (Map.class.isAssignableFrom(type)) {
            return Form.MAP;
        } else if (List.class.isAssignableFrom(type) && RandomAccess.class.isAssignableFrom(type)) {
            return Form.INDEXED_LIST;
        }
        return Collection.class.isAssignableFrom(type) ? Form.COLLECTION : Form.OTHER;
    }

    private static Shape ofRecord(Class<?> type) {
        List<RecordPart> components = RecordType.of(type).parts();
        InstanceFields fields = InstanceFields.of(type);
        if (components.stream().anyMatch(RecordPart::isMutable)
                || fields.stored().size() + fields.unstored().size() > components.size()) {
            return CHANGEABLE;
        }
        List<Part> parts = new ArrayList<>();
        components.forEach(component -> add(component.type(), component.genericType(), component::valueIn, parts));
        return new Shape(true, true, false, parts);
    }

    private static Shape ofClass(Class<?> type) {
        InstanceFields fields = InstanceFields.of(type);
        if (!fields.areAll()
                || !fields.stored().stream().allMatch(field -> Modifier.isFinal(field.getModifiers()))
                || !fields.unstored().stream().allMatch(field -> field.getType().isPrimitive())) {
            return CHANGEABLE;
        }
        List<Part> parts = new ArrayList<>();
        for (Field field : fields.stored()) {
            add(field.getType(), field.getGenericType(), instance -> Contents.valueOf(field, instance), parts);
        }
        return new Shape(true, fields.hasEquals(), fields.constructor() != null, parts);
    }

    private static void add(Class<?> type, Type declared, Function<Object, @Nullable Object> reader, List<Part> parts) {
        if (!isImmutableType(type)) {
            List<Type> arguments = GenericType.argumentsOf(declared);
            boolean hasImmutableElements = Wrappers.isCollection(type)
                    && !arguments.isEmpty()
                    && arguments.stream().allMatch(each -> each instanceof Class<?> plain && isImmutableType(plain));
            parts.add(new Part(reader, hasImmutableElements));
        }
    }

    private static boolean isImmutableType(Class<?> type) {
        return type.isPrimitive() || Mutability.ofClass(type) == Mutability.IMMUTABLE;
    }

    /** Returns whether a value is known to be immutable. */
    public boolean include(@Nullable Object value) {
        return search(value, 0, 0) >= 0;
    }

    /** Searches a decoded value now, so that no read has to. */
    public static void decide(Object decoded) {
        var _ = STORED.include(decoded);
    }

    /* Each search gets the number of parts that have been visited, and returns it with its own parts added. It returns the complement of
     * that number, which is negative, if it has found a changeable part. */
    private int search(@Nullable Object value, int depth, int visited) {
        int next = visited < Integer.MAX_VALUE - 2 * LARGE ? visited + 1 : visited;
        return value == null || value instanceof String ? next : searchObject(value, depth, next);
    }

    private int searchObject(Object value, int depth, int visited) {
        if (value instanceof Optional<?> optional) {
            return depth > Contents.MAX_DEPTH ? ~visited : search(optional.orElse(null), depth + 1, visited);
        }
        Kind kind = KINDS.get(value.getClass());
        if (kind.form == Form.IMMUTABLE) {
            return visited;
        } else if (depth > Contents.MAX_DEPTH || (kind.form != Form.OTHER && !isFixed(kind, depth))) {
            return ~visited;
        } else if (value instanceof AbstractMap.SimpleImmutableEntry<?, ?> entry) {
            return searchEntry(entry, depth + 1, visited);
        } else if (value instanceof ReadOnlySet<?> set && set.hasFewSimpleElements()) {
            return visited;
        } else if (kind.form != Form.OTHER) {
            return searchOnce(value, kind.form, null, depth, visited);
        }
        Shape shape = SHAPES.get(value.getClass());
        if (!shape.isFinal || (this == KEYS && !shape.hasEquals)) {
            return ~visited;
        }
        return shape.parts.isEmpty() ? visited : searchOnce(value, Form.OTHER, shape, depth, visited);
    }

    /* The first two parts are a value and its Optional. The others are looked up only in what is large, such as a report of a large value. */
    private int searchOnce(Object value, Form form, @Nullable Shape shape, int depth, int visited) {
        Boolean decided = (this == STORED && (visited <= 2 || visited >= LARGE)) ? DECIDED.of(value) : null;
        if (decided != null) {
            int counted = visited < Integer.MAX_VALUE - 2 * LARGE ? visited + LARGE : visited;
            return decided ? counted : ~counted;
        }
        int result = switch (form) {
            case MAP -> searchEntriesOf((Map<?, ?>) value, depth + 1, visited);
            case INDEXED_LIST -> searchItemsOf((List<?>) value, depth + 1, visited);
            case COLLECTION -> searchElementsOf((Collection<?>) value, depth + 1, visited);
            default -> searchPartsOf(value, Objects.requireNonNull(shape), depth + 1, visited);
        };
        /* What is immutable when it is written is so when it is stored, but a written value that is not gets replaced by its copy. */
        if (result >= 0 ? result - visited >= LARGE : this == STORED && ~result - visited >= LARGE) {
            note(value, result >= 0);
        }
        return result;
    }

    private static void note(Object value, boolean isImmutable) {
        if (DECIDED.of(value) == null) {
            DECIDED.keep(value, isImmutable);
        }
    }

    private int searchPartsOf(Object value, Shape shape, int depth, int visited) {
        int result = visited;
        for (int index = 0; index < shape.parts.size() && result >= 0; index++) {
            Part part = shape.parts.get(index);
            Object content = part.reader.apply(value);
            if (shape.isBean && (content instanceof Collection || content instanceof Map)) {
                result = ~result;
            } else if (content == null || !part.hasImmutableElements) {
                result = search(content, depth, result);
            } else if (!isFixed(KINDS.get(content.getClass()), depth)) {
                result = ~result;
            }
        }
        return result;
    }

    /* A view that is not inside of a value is the snapshot of a whole object, which is too large to search. */
    private boolean isFixed(Kind container, int depth) {
        Mutability mutability = container.mutability;
        if (this == STORED) {
            return mutability == Mutability.FIXED_ELEMENTS || (mutability == Mutability.READ_ONLY_VIEW && depth > 0);
        }
        return mutability == Mutability.FIXED_ELEMENTS && !container.isSorted;
    }

    private int searchEntriesOf(Map<?, ?> map, int depth, int visited) {
        if (map.isEmpty()) {
            return visited;
        }
        int result = visited;
        Map<?, ?> content = map instanceof ReadOnlyMap<?, ?> view ? view.content() : map;
        for (Map.Entry<?, ?> entry : content.entrySet()) {
            result = searchEntry(entry, depth, result);
            if (result < 0) {
                break;
            }
        }
        return result;
    }

    private int searchEntry(Map.Entry<?, ?> entry, int depth, int visited) {
        int result = search(entry.getKey(), depth, visited);
        return result < 0 ? result : search(entry.getValue(), depth, result);
    }

    /* It needs no iterator. */
    private int searchItemsOf(List<?> list, int depth, int visited) {
        int result = visited;
        for (int index = 0; index < list.size() && result >= 0; index++) {
            result = search(list.get(index), depth, result);
        }
        return result;
    }

    private int searchElementsOf(Collection<?> elements, int depth, int visited) {
        if (elements.isEmpty()) {
            return visited;
        }
        int result = visited;
        for (Object element : elements instanceof ReadOnlySet<?> view ? view.content() : elements) {
            result = search(element, depth, result);
            if (result < 0) {
                break;
            }
        }
        return result;
    }
}
