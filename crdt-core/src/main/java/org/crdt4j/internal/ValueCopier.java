// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.platform.PerClass;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Copies the mutable parts of a value, so that a document and the application share none. A write finds changes by comparing values, and would
 * miss the change of a shared part.
 *
 * <p>A value without mutable parts is returned as it is. So is one that cannot be copied with the same content: it may contain itself, lack a
 * constructor, or have one that alters its arguments. The codec decides whether such a value can be stored.
 */
@SuppressWarnings("ReferenceEquality") // a part that needs no copy stays the same object
public final class ValueCopier {

    /** Ends the whole copy, since going on with the next part of a cycle would take exponential time. */
    private static final class TooDeep extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /* for each component of a record, whether its type names no specific class of collections */
    private static final PerClass<List<Boolean>> GENERAL_COMPONENTS = new PerClass<>() {
        @Override
        protected List<Boolean> computeValue(Class<?> type) {
            return RecordType.of(type).parts().stream()
                    .map(part -> !CollectionConverter.of(part.genericType()).isNeeded())
                    .toList();
        }
    };

    private final Registrations classes;
    private final boolean copiesViews;
    private int depth;

    private ValueCopier(Registrations classes, boolean copiesViews) {
        this.classes = classes;
        this.copiesViews = copiesViews;
    }

    /**
     * Returns a value that the owner of the given one cannot change.
     *
     * @param isGeneral whether its declared type allows unmodifiable lists, sets and maps, which a read need not copy again
     * @throws ConcurrentModificationException if another thread is changing it
     */
    public static Object toStore(Object value, boolean isGeneral, Registrations classes) {
        return Mutability.of(value) == Mutability.IMMUTABLE
                ? value
                : new ValueCopier(classes, true).whole(value, isGeneral);
    }

    /** Returns a value through which the given one cannot be changed. What was modifiable stays so. */
    public static Object toRead(Object value, Registrations classes) {
        return Mutability.of(value) == Mutability.IMMUTABLE
                ? value
                : new ValueCopier(classes, false).whole(value, false);
    }

    /** Returns the copy of a key or an element, or the original if a lookup would not find the copy. */
    public static Object asKey(Object original, Object copy) {
        return copy == original || copy.equals(original) ? copy : original;
    }

    private Object whole(Object value, boolean isGeneral) {
        try {
            return copy(value, isGeneral);
        } catch (TooDeep cyclic) {
            return value;
        }
    }

    private @Nullable Object part(@Nullable Object value, boolean isGeneral) {
        return value == null ? null : copy(value, isGeneral);
    }

    private Object copy(Object value, boolean isGeneral) {
        if (Mutability.of(value) == Mutability.IMMUTABLE) {
            return value;
        } else if (++depth > Contents.MAX_DEPTH) {
            throw new TooDeep();
        }
        try {
            return byClass(value, isGeneral);
        } catch (TooDeep | ConcurrentModificationException ofTheWhole) {
            throw ofTheWhole;
        } catch (ReflectiveOperationException | RuntimeException cannotBeCopied) {
            return value;
        } finally {
            depth--;
        }
    }

    private Object byClass(Object value, boolean isGeneral) throws ReflectiveOperationException {
        Class<?> type = value.getClass();
        if (type.isArray()) {
            return ofArray(value);
        } else if (RecordType.describes(type)) {
            return ofRecord(value, isGeneral);
        } else if (value instanceof Collection || value instanceof Map) {
            return ofContainer(value, isGeneral);
        }
        return Reflection.isOfPlatform(type) ? ofPlatform(value, isGeneral) : ofObject(value);
    }

    private Object ofArray(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        if (copy instanceof Object[] elements) {
            for (int index = 0; index < length; index++) {
                Array.set(elements, index, part(elements[index], false));
            }
        }
        return length == 0 ? array : copy;
    }

    private Object ofContainer(Object container, boolean isGeneral) throws ReflectiveOperationException {
        Mutability mutability = Mutability.of(container);
        boolean needsCopy = copiesViews ? mutability != Mutability.FIXED_ELEMENTS : !mutability.isReadOnlyContainer();
        @Nullable Object[] parts = ContainerCopies.partsOf(container);
        for (int index = 0; index < parts.length; index++) {
            Object part = parts[index];
            Object copy = part(part, isGeneral);
            if (part != null && copy != null && copy != part) {
                boolean isKey = container instanceof Set || (container instanceof Map && index % 2 == 0);
                parts[index] = isKey ? asKey(part, copy) : copy;
                needsCopy |= parts[index] != part;
            }
        }
        if (!needsCopy) {
            return container;
        } else if (classes.isRegistered(container.getClass())) {
            return ofObject(container);
        }
        return isGeneral && ContainerCopies.hasGeneralForm(container)
                ? ContainerCopies.readOnly(container, parts)
                : ContainerCopies.ofSameClass(container, parts);
    }

    @SuppressWarnings({"JavaUtilDate", "UnnecessaryStringBuilder"}) // the application has chosen these classes
    private Object ofPlatform(Object value, boolean isGeneral) {
        if (value instanceof Optional<?> optional) {
            Object content = part(optional.orElse(null), isGeneral);
            return content == optional.orElse(null) ? value : Optional.ofNullable(content);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return ofEntry(entry, isGeneral);
        } else if (value instanceof BitSet bits) {
            return bits.clone();
        } else if (value instanceof Date date) {
            return date.clone();
        } else if (value instanceof Calendar calendar) {
            return calendar.clone();
        } else if (value instanceof StringBuilder text) {
            return new StringBuilder(text);
        } else if (value instanceof AtomicBoolean truth) {
            return new AtomicBoolean(truth.get());
        } else if (value instanceof AtomicInteger number) {
            return new AtomicInteger(number.get());
        }
        return value instanceof AtomicLong number ? new AtomicLong(number.get()) : value;
    }

    private Object ofEntry(Map.Entry<?, ?> entry, boolean isGeneral) {
        Object key = part(entry.getKey(), isGeneral);
        Object content = part(entry.getValue(), isGeneral);
        if (entry instanceof AbstractMap.SimpleEntry) {
            return new AbstractMap.SimpleEntry<>(key, content);
        }
        boolean mayBeOfAMap = copiesViews && !(entry instanceof AbstractMap.SimpleImmutableEntry);
        return mayBeOfAMap || key != entry.getKey() || content != entry.getValue()
                ? new AbstractMap.SimpleImmutableEntry<>(key, content)
                : entry;
    }

    private Object ofRecord(Object record, boolean isGeneral) throws ReflectiveOperationException {
        RecordType description = RecordType.of(record.getClass());
        List<RecordPart> parts = description.parts();
        List<Boolean> areGeneral = GENERAL_COMPONENTS.get(record.getClass());
        @Nullable Object[] values = new Object[parts.size()];
        boolean needsCopy = false;
        for (int index = 0; index < values.length; index++) {
            Object value = parts.get(index).valueIn(record);
            values[index] = part(value, isGeneral && areGeneral.get(index));
            needsCopy |= values[index] != value || parts.get(index).isMutable();
        }
        if (!needsCopy) {
            return record;
        }
        Object copy;
        try {
            copy = description.construct(values);
        } catch (InvocationTargetException refused) { // a constructor may sort a list in place
            return isGeneral ? ofRecord(record, false) : record;
        }
        if (description.isDataClass()) {
            copyPropertiesOfBody(parts, record, copy);
        }
        return ifSame(record, copy);
    }

    /* These are stored if the data class is registered as a plain class. */
    private static void copyPropertiesOfBody(List<RecordPart> parts, Object record, Object copy)
            throws IllegalAccessException {
        for (Field field : InstanceFields.of(record.getClass()).stored()) {
            if (!field.getName().endsWith("$delegate")
                    && parts.stream().noneMatch(part -> part.source().equals(field))) {
                field.set(copy, field.get(record));
            }
        }
    }

    private Object ofObject(Object value) throws ReflectiveOperationException {
        InstanceFields fields = InstanceFields.of(value.getClass());
        if (fields.areFinalAndImmutableIn(value)) {
            return value;
        }
        Object decoded = classes.copyByCustomCodec(value, written -> copy(written, false));
        if (decoded != null) {
            return ifSame(value, decoded);
        }
        Constructor<?> constructor = fields.constructor();
        if (constructor == null
                || !fields.areAll()
                || (fields.replacesItself() && !classes.isRegistered(value.getClass()))) {
            return value;
        }
        Object copy = constructor.newInstance();
        boolean needsCopy = false;
        for (Field field : fields.stored()) {
            Object content = field.get(value);
            Object copied = part(content, false);
            field.set(copy, copied);
            needsCopy |= copied != content || !Modifier.isFinal(field.getModifiers());
        }
        for (Field field : fields.unstored()) {
            field.set(copy, field.get(value));
        }
        classes.copyNotes(value, copy);
        return needsCopy ? copy : value;
    }

    private Object ifSame(Object original, Object copy) {
        if (copy.getClass() != original.getClass() || !Contents.areSame(original, copy)) {
            return original;
        }
        classes.copyNotes(original, copy);
        return copy;
    }
}
