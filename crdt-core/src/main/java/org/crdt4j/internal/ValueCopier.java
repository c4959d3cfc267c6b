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
import java.util.NoSuchElementException;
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
 * miss the change of a shared part. The application keeps seeing the same objects, see {@link Twins}.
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

    /** Which parts are replaced, and by what. */
    public enum Mode {
        /** Each part that its owner can change is replaced by the original that a document holds for it. */
        STORE,
        /** Each mutable part is replaced by its twin. What was modifiable stays so. */
        READ,
        /** Each mutable part is replaced by a new copy. */
        COPY,
        /** Each mutable part that is no twin is replaced by a new copy. */
        COPY_EXCEPT_TWINS,
        /** Each changed twin is replaced by its original. */
        AS_READ,
        /** Each changed twin is replaced by what was last stored for it. */
        AS_LAST_STORED;

        /** Returns whether only changed twins are replaced. */
        public boolean restores() {
            return this == AS_READ || this == AS_LAST_STORED;
        }
    }

    private final Registrations classes;
    private final Mode mode;
    private int depth;
    private int madeReadOnly;

    private ValueCopier(Registrations classes, Mode mode) {
        this.classes = classes;
        this.mode = mode;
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
                : new ValueCopier(classes, Mode.STORE).whole(value, isGeneral);
    }

    /** Returns a value with some parts replaced, or the value itself if it has no such part. */
    public static Object copyOf(Object value, Mode mode, Registrations classes) {
        return Mutability.of(value) == Mutability.IMMUTABLE
                ? value
                : new ValueCopier(classes, mode).whole(value, false);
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
            return switch (mode) {
                case STORE -> stored(value, isGeneral);
                case READ -> twin(value);
                case COPY -> byClass(value, false);
                case COPY_EXCEPT_TWINS -> Twins.originalOf(value) != null ? value : byClass(value, false);
                case AS_READ -> restored(value, Twins.originalOf(value));
                case AS_LAST_STORED -> restored(value, Twins.lastStoredOf(value));
            };
        } catch (TooDeep | ConcurrentModificationException ofTheWhole) {
            throw ofTheWhole;
        } catch (ReflectiveOperationException | RuntimeException cannotBeCopied) {
            return value;
        } finally {
            depth--;
        }
    }

    private Object stored(Object value, boolean isGeneral) throws ReflectiveOperationException {
        Object known = isGeneral && ContainerCopies.hasGeneralForm(value) ? null : Twins.lastStoredOf(value);
        if (known != null && Contents.areSame(value, known)) {
            return known;
        }
        int earlier = madeReadOnly;
        Object copy = byClass(value, isGeneral);
        if (copy != value && madeReadOnly == earlier && !isOnlyHolder(value)) {
            Twins.noteWritten(value, copy);
        }
        return copy;
    }

    private Object twin(Object original) throws ReflectiveOperationException {
        Object known = Twins.twinOf(original);
        if (known != null && isUnchanged(known, original)) {
            return known;
        }
        Object copy = byClass(original, false);
        if (copy != original && !isOnlyHolder(original)) {
            Twins.noteRead(original, copy);
        }
        return copy;
    }

    private Object restored(Object value, @Nullable Object original) throws ReflectiveOperationException {
        if (original != null) {
            return isUnchanged(value, original) ? value : original;
        }
        boolean mayHoldTwins = value instanceof Optional
                || CollectionClasses.isContainer(value.getClass())
                || RecordType.describes(value.getClass());
        return mayHoldTwins ? byClass(value, false) : value;
    }

    private static boolean isUnchanged(Object twin, Object original) {
        try {
            return Contents.areSame(twin, original);
        } catch (ConcurrentModificationException
                | NoSuchElementException beingChanged) { // by a thread that has written it earlier
            return false;
        }
    }

    /* Such a value needs no twin, as it equals every other that holds the same twins. */
    private static boolean isOnlyHolder(Object value) {
        return value instanceof Optional || Mutability.of(value).isReadOnlyContainer();
    }

    /* A key that equals none of its copies is stored itself, so it has no earlier content. */
    private Object key(Object key, Object copy) {
        if (mode.restores()) {
            return copyOf(key, Mode.COPY, classes).equals(key) ? copy : key;
        }
        return asKey(key, copy);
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
        boolean needsCopy = mode == Mode.STORE
                ? mutability != Mutability.FIXED_ELEMENTS
                : !mode.restores() && !mutability.isReadOnlyContainer();
        @Nullable Object[] parts = ContainerCopies.partsOf(container);
        for (int index = 0; index < parts.length; index++) {
            Object part = parts[index];
            Object copy = part(part, isGeneral);
            if (part != null && copy != null && copy != part) {
                boolean isKey = container instanceof Set || (container instanceof Map && index % 2 == 0);
                parts[index] = isKey ? key(part, copy) : copy;
                needsCopy |= parts[index] != part;
            }
        }
        if (!needsCopy) {
            return container;
        } else if (classes.isRegistered(container.getClass())) {
            return ofObject(container);
        }
        if (isGeneral && ContainerCopies.hasGeneralForm(container)) {
            madeReadOnly++;
            return ContainerCopies.readOnly(container, parts);
        }
        return ContainerCopies.ofSameClass(container, parts);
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
        if (entry instanceof AbstractMap.SimpleEntry && !mode.restores()) {
            return new AbstractMap.SimpleEntry<>(key, content);
        }
        boolean mayBeOfAMap = mode == Mode.STORE && !(entry instanceof AbstractMap.SimpleImmutableEntry);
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
            needsCopy |= values[index] != value || (parts.get(index).isMutable() && !mode.restores());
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
        if (copy.getClass() != original.getClass() || !(mode.restores() || Contents.areSame(original, copy))) {
            return original;
        }
        classes.copyNotes(original, copy);
        return copy;
    }
}
