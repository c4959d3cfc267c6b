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

    /* A stored collection of this size is searched only once, so that a read does not take longer for a larger value. */
    private static final int LARGE = 64;
    private static final InstanceNotes<Boolean> SEARCHED = new InstanceNotes<>();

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
        return include(value, 0);
    }

    private boolean include(@Nullable Object value, int depth) {
        return value == null || value instanceof String || includeObject(value, depth);
    }

    private boolean includeObject(Object value, int depth) {
        if (value instanceof Optional<?> optional) {
            return depth <= Contents.MAX_DEPTH && include(optional.orElse(null), depth + 1);
        }
        Kind kind = KINDS.get(value.getClass());
        if (kind.form == Form.IMMUTABLE) {
            return true;
        } else if (depth > Contents.MAX_DEPTH) {
            return false;
        } else if (kind.form != Form.OTHER) {
            return isFixed(kind, depth) && includeContentOf(value, kind.form, depth + 1);
        } else if (value instanceof AbstractMap.SimpleImmutableEntry<?, ?> entry) {
            return include(entry.getKey(), depth + 1) && include(entry.getValue(), depth + 1);
        }
        Shape shape = SHAPES.get(value.getClass());
        return shape.isFinal && (shape.hasEquals || this != KEYS) && includePartsOf(value, shape, depth + 1);
    }

    private boolean includePartsOf(Object value, Shape shape, int depth) {
        for (int index = 0; index < shape.parts.size(); index++) {
            Part part = shape.parts.get(index);
            Object content = part.reader.apply(value);
            if (shape.isBean && (content instanceof Collection || content instanceof Map)) {
                return false;
            }
            boolean isImmutable = (content != null && part.hasImmutableElements)
                    ? isFixed(KINDS.get(content.getClass()), depth)
                    : include(content, depth);
            if (!isImmutable) {
                return false;
            }
        }
        return true;
    }

    /* A view that is not inside of a value is the snapshot of a whole object, which is too large to search. */
    private boolean isFixed(Kind container, int depth) {
        Mutability mutability = container.mutability;
        if (this == STORED) {
            return mutability == Mutability.FIXED_ELEMENTS || (mutability == Mutability.READ_ONLY_VIEW && depth > 0);
        }
        return mutability == Mutability.FIXED_ELEMENTS && !container.isSorted;
    }

    private boolean includeContentOf(Object container, Form form, int depth) {
        if (container instanceof ReadOnlySet<?> set && set.hasFewSimpleElements()) {
            return true;
        }
        int size = switch (form) {
            case MAP -> ((Map<?, ?>) container).size();
            case INDEXED_LIST -> ((List<?>) container).size();
            default -> ((Collection<?>) container).size();
        };
        boolean isNoted = this == STORED && size >= LARGE;
        if (size == 0 || (isNoted && SEARCHED.of(container) != null)) {
            return true;
        }
        boolean isImmutable = switch (form) {
            case MAP -> includeEntriesOf((Map<?, ?>) container, depth);
            case INDEXED_LIST -> includeItemsOf((List<?>) container, depth);
            default -> includeElementsOf((Collection<?>) container, depth);
        };
        if (isImmutable && isNoted) {
            SEARCHED.keep(container, true);
        }
        return isImmutable;
    }

    private boolean includeEntriesOf(Map<?, ?> map, int depth) {
        Map<?, ?> content = map instanceof ReadOnlyMap<?, ?> view ? view.content() : map;
        for (Map.Entry<?, ?> entry : content.entrySet()) {
            if (!include(entry.getKey(), depth) || !include(entry.getValue(), depth)) {
                return false;
            }
        }
        return true;
    }

    /* It needs no iterator. */
    private boolean includeItemsOf(List<?> list, int depth) {
        for (int index = 0; index < list.size(); index++) {
            if (!include(list.get(index), depth)) {
                return false;
            }
        }
        return true;
    }

    private boolean includeElementsOf(Collection<?> elements, int depth) {
        for (Object element : elements instanceof ReadOnlySet<?> view ? view.content() : elements) {
            if (!include(element, depth)) {
                return false;
            }
        }
        return true;
    }
}
