// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.ChangesInPlace;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.InstanceNotes;
import org.crdt4j.internal.Mutability;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.Registrations;
import org.crdt4j.internal.Twins;
import org.crdt4j.platform.PerClass;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the earlier record of a write, so that the write sees what the application has changed in place, see {@link Twins}. It follows the
 * policy of a record to skip the components that have no mutable part, and allocates nothing for those that stay as they are.
 */
@SuppressWarnings("ReferenceEquality") // a part is copied only if one of its own parts is
final class MutableRecords {

    /** The record before and after the function of an update. They are one object if it has returned its argument unchanged. */
    record Update(Object before, Object after) {}

    /* A read builds a mutable record again for each reader, so its copy tells what that reader has changed. */
    private static final PerClass<InstanceNotes<AtomicReference<@Nullable Object>>> AS_READ = new PerClass<>() {
        @Override
        protected InstanceNotes<AtomicReference<@Nullable Object>> computeValue(Class<?> type) {
            return new InstanceNotes<>();
        }
    };

    /* finds the changed twins; null to copy the mutable parts that are no twins */
    private final @Nullable ChangesInPlace changes;

    private MutableRecords(@Nullable ChangesInPlace changes) {
        this.changes = changes;
    }

    /** Reads a record with the content that is stored, even if the application has changed the result of an earlier read. */
    static Read readStored(Document document, Policy<?> policy, Supplier<Read> reader) {
        Read read = reader.get();
        Object record = read.orNull();
        if (!policy.hasTwins()
                || (record != null
                        && undone(document, policy, record, ChangesInPlace.sinceRead(classesOf(document))) == record)) {
            return read;
        }
        document.reads().clear();
        return reader.get();
    }

    /** Returns a record that the application gets from a read, and keeps a copy of its mutable parts for as long as it is in use. */
    static Object handedOut(Policy<?> policy, Object record) {
        Object copy = policy.hasMutableRecords() ? copyToCompare(policy, record) : null;
        if (copy != null) {
            AS_READ.get(record.getClass()).keep(record, new AtomicReference<>(copy));
        }
        return record;
    }

    /** Notes that a record has been written as it is, so it may be the earlier record of the next write. */
    static void written(Policy<?> policy, Object record) {
        AtomicReference<@Nullable Object> note = AS_READ.get(record.getClass()).of(record);
        if (note != null) {
            note.set(copyToCompare(policy, record));
        }
    }

    /* Returns null if nothing in the record can change, or if its constructor refuses its own result. */
    private static @Nullable Object copyToCompare(Policy<?> policy, Object record) {
        try {
            Object copy = new MutableRecords(null).copyOf(policy, record);
            return copy == record ? null : copy;
        } catch (IllegalStateException _) {
            return null;
        }
    }

    /** Refuses the earlier record of a write if the application has changed a part of it that is no twin, since the write would miss that. */
    static void checkAsRead(Policy<?> policy, Object record) {
        AtomicReference<@Nullable Object> note = AS_READ.get(record.getClass()).of(record);
        Object asRead = note == null ? null : note.get();
        if (asRead == null || Contents.areSame(asRead, record)) {
            return;
        }
        Object second = Objects.requireNonNullElse(copyToCompare(policy, asRead), asRead);
        for (RecordPart part : RecordType.of(record.getClass()).parts()) {
            Object read = part.valueIn(asRead);
            /* A part without equals can differ from all its copies. */
            if (!Contents.areSame(read, part.valueIn(record)) && Contents.areSame(read, part.valueIn(second))) {
                throw new IllegalArgumentException(record.getClass().getName() + "." + part.name()
                        + " has been changed in the record that was read, so comparing the two records would miss that change."
                        + " Nothing was written. Change a copy of that component, or make the change inside update");
            }
        }
    }

    /** Applies the function of an update to a result of {@link #readStored}. */
    static Update update(Document document, Policy<?> policy, Object read, UnaryOperator<Object> change) {
        Object argument = policy.hasMutableRecords() ? new MutableRecords(null).copyOf(policy, read) : read;
        Object before;
        Object after;
        try {
            after = Objects.requireNonNull(
                    change.apply(argument),
                    "The function of an update has returned null. Return the changed record, or its argument to change"
                            + " nothing. To delete a record, call delete() on its document, or remove it from its list or map.");
        } finally {
            before = policy.hasTwins()
                    ? undone(document, policy, read, ChangesInPlace.byUpdate(classesOf(document)))
                    : read;
        }
        return new Update(before, after == argument && Contents.areSame(before, after) ? before : after);
    }

    /**
     * Returns a record of the application without the changes in place that a document has not stored yet.
     *
     * @param present reads the record of the document, or gives null
     */
    static Object asLastStored(Document document, Policy<?> policy, Object record, Supplier<@Nullable Object> present) {
        if (!policy.hasTwins()) {
            return record;
        }
        return undone(
                document, policy, record, ChangesInPlace.unsavedIn(document.twins(), present, classesOf(document)));
    }

    private static Registrations classesOf(Document document) {
        return document.declaredChanges().registrations();
    }

    /* The kept records may contain the changed twins too. */
    private static Object undone(Document document, Policy<?> policy, Object record, ChangesInPlace changes) {
        Object undone = new MutableRecords(changes).copyOf(policy, record);
        if (undone != record) {
            document.reads().clear();
        }
        return undone;
    }

    private Object copyOf(Policy<?> policy, Object record) {
        if (!policy.type().isInstance(record)) {
            return record;
        }
        RecordType description = RecordType.of(record.getClass());
        List<RecordPart> parts = description.parts();
        @Nullable Object[] values = null;
        for (int index = 0; index < parts.size(); index++) {
            FieldForm field = policy.components().get(index).field();
            Object value =
                    changes == null || field.hasTwins() ? parts.get(index).valueIn(record) : null;
            Object copy = value == null ? null : copyOf(field, value);
            if (copy != value || (changes == null && parts.get(index).isMutable())) {
                values = values != null
                        ? values
                        : parts.stream().map(part -> part.valueIn(record)).toArray();
                values[index] = copy;
            }
        }
        try {
            return values == null ? record : description.construct(values);
        } catch (InvocationTargetException thrown) {
            throw new IllegalStateException(
                    "the constructor of " + record.getClass().getName() + " refuses the components of an instance",
                    thrown.getCause());
        }
    }

    private Object copyOf(FieldForm field, Object value) {
        if (changes != null && (field.hasTwinsOfWholeValues() || value instanceof Optional)) {
            return copyOfWhole(field, value);
        }
        if (field.holdsRecord()
                && field.compound() == null) { // a default may be mutable although no stored record has been
            return value instanceof Optional<?> optional
                    ? optional.map(record -> copyOf(field.nested(), record))
                    : copyOf(field.nested(), value);
        }
        boolean isReadOnly =
                field.kind() != Kind.REGISTER && Mutability.of(value).isReadOnlyContainer();
        if (isReadOnly && changes == null && !field.hasMutableValues()) {
            return value;
        }
        if (!isReadOnly || field.kind() != Kind.DOCUMENT) {
            return copyOfWhole(field, value);
        }
        MapForm entries = field.entries();
        if (entries != null) {
            return copyOfEntries(entries.values(), (Map<?, ?>) value);
        }

        return field.compound() instanceof ListForm list
                ? copyOfItems(list.item().nested(), (List<?>) value)
                : copyOf(field.nested(), value);
    }

    private Object copyOfWhole(FieldForm field, Object value) {
        return changes != null
                ? changes.undone(value)
                : Twins.withOthersCopied(value, field.form().changes().registrations());
    }

    /* The entry set of an unmodifiable map would wrap each entry. */
    private Object copyOfEntries(FieldForm values, Map<?, ?> map) {
        Map<Object, Object> replaced = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            Object copy = value == null ? null : copyOf(values, value);
            if (copy != value) {
                replaced.put(key, copy);
            }
        });
        if (replaced.isEmpty()) {
            return map;
        }
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        copy.putAll(replaced);
        return Collections.unmodifiableMap(copy);
    }

    private Object copyOfItems(Policy<?> policy, List<?> items) {
        List<Object> copy = null;
        int index = 0;
        for (Object item : items) {
            Object copied = copyOf(policy, item);
            if (copied != item) {
                copy = copy != null ? copy : new ArrayList<>(items);
                copy.set(index, copied);
            }
            index++;
        }
        return copy == null ? items : Collections.unmodifiableList(copy);
    }
}
