// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.Mutability;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.internal.ValueCopier;
import org.crdt4j.internal.ValueCopier.Mode;
import org.jspecify.annotations.Nullable;

/**
 * Lets a write see what the application has changed in place. A write compares two records, so it would miss a change of a part that both
 * share. Unlike {@link ValueCopier}, this class skips the components that are known to have no mutable part.
 */
@SuppressWarnings("ReferenceEquality") // a part is copied only if one of its own parts is
final class MutableRecords {

    /** The record before and after the function of an update. They are one object if it has returned its argument unchanged. */
    record Update(Object before, Object after) {}

    private final Mode mode;

    private MutableRecords(Mode mode) {
        this.mode = mode;
    }

    /** Reads a record with the content that is stored, even if the application has changed the result of an earlier read. */
    static Read readStored(Document document, Policy<?> policy, Supplier<Read> reader) {
        Read read = reader.get();
        Object record = read.orNull();
        if (!policy.hasTwins() || (record != null && restored(document, policy, record, Mode.AS_READ) == record)) {
            return read;
        }
        document.keptReads().clear();
        return reader.get();
    }

    /** Applies the function of an update to a result of {@link #readStored}. */
    static Update update(Document document, Policy<?> policy, Object read, UnaryOperator<Object> change) {
        Object argument = new MutableRecords(Mode.COPY_EXCEPT_TWINS).copyOf(policy, read);
        Object before;
        Object after;
        try {
            after = change.apply(argument);
        } finally {
            before = restored(document, policy, read, Mode.AS_READ);
        }
        return new Update(before, after == argument && Contents.areSame(before, after) ? before : after);
    }

    /** Returns a record of the application without the changes in place that it has not written yet. */
    static Object asLastStored(Document document, Policy<?> policy, Object record) {
        return restored(document, policy, record, Mode.AS_LAST_STORED);
    }

    /* The kept records contain the changed twins too, and the write may fail. */
    private static Object restored(Document document, Policy<?> policy, Object record, Mode mode) {
        Object restored = new MutableRecords(mode).copyOf(policy, record);
        if (restored != record) {
            document.keptReads().clear();
        }
        return restored;
    }

    private Object copyOf(Policy<?> policy, Object record) {
        boolean mayDiffer = mode.restores() ? policy.hasTwins() : policy.hasMutableRecords();
        return mayDiffer && policy.type().isInstance(record) ? copyOfComponents(policy, record) : record;
    }

    private Object copyOfComponents(Policy<?> policy, Object record) {
        RecordType description = RecordType.of(record.getClass());
        List<Component> components = policy.components();
        @Nullable Object[] values = new @Nullable Object[components.size()];
        boolean needsCopy = false;
        for (int index = 0; index < values.length; index++) {
            RecordPart part = description.parts().get(index);
            Object value = part.valueIn(record);
            values[index] = value == null ? null : copyOf(components.get(index).field(), value);
            needsCopy |= (part.isMutable() && !mode.restores()) || values[index] != value;
        }
        try {
            return needsCopy ? description.construct(values) : record;
        } catch (InvocationTargetException thrown) {
            throw new IllegalStateException(
                    "the constructor of " + record.getClass().getName() + " refuses the components of an instance",
                    thrown.getCause());
        }
    }

    private Object copyOf(FieldForm field, Object value) {
        if (mode.restores() && !field.hasTwins()) {
            return value;
        }
        if (mode.restores() && (field.hasTwinsOfWholeValues() || value instanceof Optional)) {
            return ValueCopier.copyOf(value, mode, field.form().changes().registrations());
        }
        if (field.holdsRecord()
                && field.compound() == null) { // a default may be mutable although no stored record has been
            return value instanceof Optional<?> optional
                    ? optional.map(record -> copyOfComponents(field.nested(), record))
                    : copyOfComponents(field.nested(), value);
        }
        boolean isReadOnly =
                field.kind() != Kind.REGISTER && Mutability.of(value).isReadOnlyContainer();
        if (isReadOnly && !mode.restores() && !field.hasMutableValues()) {
            return value;
        }
        if (!isReadOnly || field.kind() != Kind.DOCUMENT) {
            return ValueCopier.copyOf(value, mode, field.form().changes().registrations());
        }
        MapForm entries = field.entries();
        if (entries != null) {
            return copyOf(entries.values(), (Map<?, ?>) value);
        }

        return field.compound() instanceof ListForm list
                ? copyOfItems(list.item().nested(), (List<?>) value)
                : copyOf(field.nested(), value);
    }

    private Object copyOf(FieldForm values, Map<?, ?> map) {
        Map<Object, Object> copy = null;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object value = copyOf(values, entry.getValue());
            if (value != entry.getValue()) {
                copy = copy == null ? new LinkedHashMap<>(map) : copy;
                copy.put(entry.getKey(), value);
            }
        }
        return copy == null ? map : Collections.unmodifiableMap(copy);
    }

    private Object copyOfItems(Policy<?> policy, List<?> items) {
        List<Object> copy = new ArrayList<>(items.size());
        boolean differs = false;
        for (Object item : items) {
            Object copied = copyOfComponents(policy, item);
            differs |= copied != item;
            copy.add(copied);
        }
        return differs ? Collections.unmodifiableList(copy) : items;
    }
}
