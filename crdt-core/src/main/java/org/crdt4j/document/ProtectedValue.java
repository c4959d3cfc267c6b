// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.lang.reflect.InvocationTargetException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.Stamped;
import org.crdt4j.error.CrdtException;
import org.crdt4j.internal.RecordType;
import org.crdt4j.register.LastWriterWinsRegister;
import org.jspecify.annotations.Nullable;

/**
 * The protected component of one record that may be absent, see {@link ProtectedItems}.
 *
 * @param policy that of the record
 * @param names the path of the component in it, which leads only through records that are always present
 */
record ProtectedValue(Policy<?> policy, List<String> names) {

    /* Stands for a default of Kotlin that cannot be computed, because the constructor refuses the other arguments. */
    private static final Object UNKNOWN_DEFAULT = new Object();

    /* Stands for a value that cannot be read, so that damaging a value counts as a change. */
    private record Fault(String reason) {}

    /** Returns the result of reading, or an object that stands for its failure. */
    static @Nullable Object orFault(Supplier<@Nullable Object> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException | IllegalStateException | ArithmeticException | CrdtException unreadable) {
            return new Fault(unreadable.toString());
        }
    }

    boolean isChanged(ComparedPlace record) {
        List<Document> before = record.shownBefore();
        List<Document> after = record.shownAfter();
        Object earlier = before.isEmpty() ? UNKNOWN_DEFAULT : valueIn(before);
        Object value = valueIn(after);
        boolean hasBothValues = !after.isEmpty() && !UNKNOWN_DEFAULT.equals(earlier) && !UNKNOWN_DEFAULT.equals(value);
        boolean keepsValue =
                hasBothValues ? Objects.deepEquals(earlier, value) : (hasDefault(before) && hasDefault(after));
        return !keepsValue || isChangedWhereHidden(record) || isWritten(record, value, hasDefault(after));
    }

    /* The fields that are left of a removed item are shown again if someone adds its id concurrently. */
    private boolean isChangedWhereHidden(ComparedPlace record) {
        for (List<String> path : record.paths()) {
            if (!record.after().shown().contains(path)) {
                List<Document> before = Place.documentsAt(record.before().root(), List.of(path));
                List<Document> after = Place.documentsAt(record.after().root(), List.of(path));
                if (!hasDefault(after) && !Objects.deepEquals(valueIn(before), valueIn(after))) {
                    return true;
                }
            }
        }
        return false;
    }

    /* Some changes leave the value as it is: a field of another kind, a write that loses against a later one, the formatting of a text, and
     * a deletion whose author has not seen the latest write. */
    private boolean isWritten(ComparedPlace record, @Nullable Object value, boolean isDefault) {
        Component component = first();
        ComparedPlace place = record.at(component.storedNames());
        if (place.isWrittenAs(kind -> !component.mayBeStoredAs(kind))) {
            return true;
        } else if (names.size() > 1) {
            return inner().isWritten(place, value, isDefault);
        } else if (!isDefault && record.isDeleted()) {
            return true;
        } else if (component.field().kind() == Kind.REGISTER) {
            return place.paths().stream().anyMatch(path -> writesOtherValue(record, path, value));
        }
        boolean isNew = place.paths().stream()
                .allMatch(path ->
                        place.before().field(path, component.field().kind()).isEmpty());
        if (!isNew && component.isRecord() && !component.isOptional()) {
            return place.isWrittenAs(kind -> kind != Kind.DOCUMENT) || isWrittenInside(place);
        }
        return place.isWrittenAs(kind -> kind != component.field().kind() || !isNew)
                || (component.isRecord()
                        && !misfitsIn(place.before(), place).containsAll(misfitsIn(place.after(), place)));
    }

    /* A device that creates the record offline stores the defaults of a nested one, so each of its components is checked by itself. */
    private boolean isWrittenInside(ComparedPlace nested) {
        Set<String> others = nested.namesToVisit();
        for (Component component : first().nested().components()) {
            ProtectedValue part = new ProtectedValue(first().nested(), List.of(component.name()));
            if (part.isWritten(nested, part.valueIn(nested.shownAfter()), true)) {
                return true;
            }
            component.storedNames().forEach(name -> others.removeAll(List.of(name, MirroredRegister.noteOf(name))));
        }
        return others.stream().anyMatch(name -> nested.at(List.of(name)).isWrittenAs(kind -> true));
    }

    private Set<String> misfitsIn(ComparedPlace.Side side, ComparedPlace place) {
        Set<String> misfits = new HashSet<>();
        Place.documentsAt(side.root(), place.paths())
                .forEach(document -> misfits.addAll(first().nested().misfitsIn(document)));
        return misfits;
    }

    /* A register may be written again with its value, since that is how a user corrects it. A stored default loses to every other
     * write, and shows what an absent field would show. */
    private boolean writesOtherValue(ComparedPlace record, List<String> path, @Nullable Object value) {
        if (!(record.after().field(path, Kind.REGISTER).orElse(null) instanceof LastWriterWinsRegister<?> register)) {
            return false;
        }
        CausalContext earlier = record.before().writesOf(path, Kind.REGISTER);
        DotFun<? extends Stamped<?>> writes = register.frozenStore();
        for (int index = 0; index < writes.size(); index++) {
            Stamped<?> write = writes.value(index);
            if (earlier.covers(writes.dot(index))) {
                continue;
            }
            Object written = orFault(() -> shown(write.value()));
            if (!Objects.deepEquals(value, written)
                    && !(write.time().equals(Place.INITIAL_TIME) && isDefault(written, record.shownAfter()))) {
                return true;
            }
        }
        return false;
    }

    private boolean isDefault(@Nullable Object value, List<Document> documents) {
        return Objects.deepEquals(value, orFault(() -> defaultIn(documents)))
                || Boolean.TRUE.equals(orFault(() -> new NeededValues(policy).supplies(first(), documents, value)));
    }

    private @Nullable Object shown(@Nullable Object stored) {
        FieldForm field = first().field();
        return stored == null || field.isNull(stored)
                ? null
                : field.form().shownInPart(stored, names.get(0)).orElseGet(() -> new Fault("the value is unknown"));
    }

    /** Returns the value in the documents of the record, without an {@code Optional} around it. */
    @Nullable
    Object valueIn(List<Document> documents) {
        return orFault(() -> {
            Read value = new NeededValues(policy).readUnlessSupplied(first(), documents);
            if (value instanceof Read.Refused && names.size() > 1) {
                return inner().valueIn(first().documentsIn(documents));
            } else if (value != Read.None.KOTLIN_DEFAULT) {
                return within(value);
            }
            Read record = policy.read(documents, 1);
            return record instanceof Read.Refused ? UNKNOWN_DEFAULT : within(policy.valueOf(first(), record));
        });
    }

    private boolean hasDefault(List<Document> documents) {
        Object value = documents.isEmpty() ? UNKNOWN_DEFAULT : valueIn(documents);
        return UNKNOWN_DEFAULT.equals(value)
                || (!(value instanceof Fault) && Objects.deepEquals(value, orFault(() -> defaultIn(documents))));
    }

    /* A default of Kotlin is known only beside the other arguments of the constructor, so it depends on the documents. */
    private @Nullable Object defaultIn(List<Document> documents) {
        Read value = first().read(List.of(), 1);
        if (value == Read.None.KOTLIN_DEFAULT) {
            value = new Read.Value(kotlinDefaultBeside(policy.read(documents, 1).orThrow()));
        }
        return value instanceof Read.Refused && names.size() > 1
                ? inner().defaultIn(first().documentsIn(documents))
                : within(value);
    }

    private @Nullable Object kotlinDefaultBeside(Object record) {
        RecordType type = RecordType.of(policy.type());
        try {
            return type.defaultOf(type.parts().get(policy.components().indexOf(first())), record);
        } catch (InvocationTargetException refused) {
            throw new IllegalStateException("the constructor refuses the default of " + first(), refused);
        }
    }

    /* Returns the protected part of a value of the first component. */
    private @Nullable Object within(Read value) {
        if (names.size() == 1 || value.is(null)) {
            return value.orNull() instanceof Optional<?> optional ? optional.orElse(null) : value.comparable();
        }
        ProtectedValue inner = inner();
        return inner.within(inner.policy.valueOf(inner.first(), value));
    }

    private Component first() {
        return policy.named(names.get(0));
    }

    private ProtectedValue inner() {
        return new ProtectedValue(first().nested(), names.subList(1, names.size()));
    }
}
