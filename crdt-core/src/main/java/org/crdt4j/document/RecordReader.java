// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/** Builds the records of a policy from documents, and {@linkplain KeptReads keeps} the last one of each. Thread-safe. */
final class RecordReader {

    /* The values are those of the components before Kotlin's defaults. The record may be Refused. */
    private record Built(List<@Nullable Object> values, Object record) {}

    private final Policy<?> policy;
    private final RecordType description;

    /* Set before the first instance is returned that the application could change. From then on, each read builds a new one. */
    private volatile boolean isMutable;

    RecordReader(Policy<?> policy, RecordType description) {
        this.policy = policy;
        this.description = description;
    }

    /** Returns whether a record that was read has had a mutable part at any depth. */
    boolean isMutable() {
        return isMutable;
    }

    /** Returns the record or a {@link Refused}. */
    Object read(List<Document> documents, int depth) {
        if (depth > Document.MAX_DEPTH) {
            throw new IllegalArgumentException(policy.type().getName() + " is nested deeper than " + Document.MAX_DEPTH
                    + ": make a record that contains itself Optional there");
        }
        if (documents.size() != 1) {
            return build(documents, depth, null, Set.of()).record;
        }
        boolean[] isNew = {false};
        Built kept = KeptReads.of(documents.get(0), this, (earlier, changed) -> {
            isNew[0] = true;
            return build(documents, depth, earlier, changed);
        });
        boolean isUsable = isNew[0] || !(isMutable || kept.record instanceof Refused);
        return isUsable ? kept.record : build(documents, depth, kept, Set.of()).record;
    }

    /** Like {@link #read}, for a record that may be absent. What a removal has left of it is refused too. */
    Object readPart(List<Document> documents, int depth) {
        Object read = read(documents, depth);
        if (read instanceof Refused || !isRemainder(documents)) {
            return read;
        }
        return refused(
                policy.components().stream()
                        .map(component -> component.get(read))
                        .toArray(),
                null,
                null,
                documents);
    }

    private static boolean isRemainder(List<Document> documents) {
        for (Document document : documents) {
            if (!document.isRemainder()) {
                return false;
            }
        }
        return !documents.isEmpty();
    }

    private Built build(List<Document> documents, int depth, @Nullable Built earlier, Set<Field> changed) {
        List<Component> components = policy.components();
        Set<String> changedNames = KeptReads.namesOf(changed);
        @Nullable Object[] values = new @Nullable Object[components.size()];
        for (int index = 0; index < values.length; index++) {
            Component component = components.get(index);
            boolean isKept = earlier != null
                    && !(earlier.values.get(index) instanceof Refused)
                    && !component.field().hasMutableValues()
                    && Collections.disjoint(changedNames, component.storedNames());
            values[index] = earlier != null && isKept
                    ? earlier.values.get(index)
                    : component.unlessHidden(component.read(documents, depth));
            if (component.field().hasMutableValues()) {
                isMutable = true;
            }
        }
        return new Built(Arrays.asList(values), construct(values.clone(), documents, depth));
    }

    private Object construct(@Nullable Object[] values, List<Document> documents, int depth) {
        @Nullable Object[] arguments = new @Nullable Object[values.length];
        BitSet pending = new BitSet(0);
        for (int index = 0; index < values.length; index++) {
            Component component = policy.components().get(index);
            if (KotlinDefault.PENDING.equals(values[index])) {
                pending.set(index);
                values[index] = component.withoutKotlinDefault(depth);
            }
            arguments[index] = pending.get(index) && component.isRecord() ? null : component.argumentOf(values[index]);
        }
        for (Object argument : arguments) {
            if (argument instanceof Refused inner) {
                return refused(
                        values, inner.reason().getMessage(), inner.reason().getCause(), documents);
            }
        }
        try {
            InvalidValue.check(policy.components(), arguments);
            Object record = description.construct(Arrays.asList(arguments), pending);
            if (!isMutable && !Immutability.addsNothingMutable(record, arguments)) {
                isMutable = true;
            }
            return record;
        } catch (InvocationTargetException thrown) {
            Throwable cause = Objects.requireNonNullElse(thrown.getCause(), thrown);
            return refused(values, RefusalMessage.of(policy, documents), cause, documents);
        }
    }

    private Refused refused(
            @Nullable Object[] values, @Nullable String message, @Nullable Throwable cause, List<Document> documents) {
        List<@Nullable Object> content = Arrays.asList(values);
        BitSet lacking = new BitSet();
        BitSet stored = new BitSet();
        for (int index = 0; index < values.length; index++) {
            lacking.set(index, policy.components().get(index).lacksValue(documents));
            stored.set(index, policy.components().get(index).hasContentIn(documents));
        }
        if (!documents.stream().allMatch(Document::isVacant)) {
            new Advice(policy.type(), policy.type().getName()).onRefusal();
        }
        boolean isRemainder = isRemainder(documents) || new RemovalMarks(policy).areIn(documents, content);
        String reason = isRemainder ? RefusalMessage.ofRemainder(policy) : message;
        return new Refused(content, lacking, stored, new IllegalStateException(reason, cause), isRemainder);
    }
}
