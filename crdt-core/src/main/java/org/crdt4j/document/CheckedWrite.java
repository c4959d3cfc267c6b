// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.document.DeclaredPath.Enclosing;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.map.NestingInternals;
import org.jspecify.annotations.Nullable;

/**
 * One write of JSON, by path or of an older form to a document whose classes are known. It stores nothing that would make the record unreadable, or that a
 * read would leave out. Not thread-safe.
 *
 * <p>Each value is checked when it is given, and one class that can read it suffices. The constructors run at the end, since they may refuse
 * a state between two changes. So the write changes a copy, which replaces the document only if they accept it. A record that was unreadable
 * already can be repaired in steps.
 */
final class CheckedWrite {

    /** How the application writes. */
    enum Way {
        /** All records around each change are read, and no exception leaves a change. That is how JSON and forms are written. */
        WHOLE,
        /** All records around each change are read. */
        PATH,
        /** Only a change of a register, a counter or a flag reads the one record that has it, so a large collection costs no time. */
        QUICK_PATH
    }

    private final Document original;
    private final Way way;

    /* for each class, the records whose constructors have to accept the write */
    private final Map<Policy<?>, Set<Enclosing>> changed = new LinkedHashMap<>();

    private @Nullable IllegalArgumentException refusal;
    private @Nullable Throwable failure;

    private CheckedWrite(Document original, List<Policy<?>> classes, Way way) {
        this.original = original;
        this.way = way;
        classes.forEach(policy -> changed.put(original.bound(policy), new LinkedHashSet<>()));
    }

    /** Runs mutators. After a refusal nothing is changed. After another exception, earlier changes by path stay if they pass the check. */
    static void run(Document document, List<Policy<?>> classes, Way way, Consumer<? super Document> mutators) {
        if (classes.isEmpty()) {
            mutators.accept(document);
            return;
        }
        CheckedWrite write = new CheckedWrite(document, classes, way);
        NestingInternals.updateThroughCopy(document, Document.type(), copy -> write.runOn(copy, mutators));
        write.<RuntimeException>throwFailure();
    }

    /**
     * Writes the edit of a record that has changed since it was shown. Both changes may be valid alone, and not together.
     *
     * @return the refusal if the record or a part of it could then not be read; nothing is changed in that case
     */
    @SuppressWarnings("ReferenceEquality") // the write may throw another exception of that class
    static Optional<IllegalArgumentException> ofOlderForm(
            Document document, Policy<?> policy, Consumer<Document> edit) {
        CheckedWrite write = new CheckedWrite(document, List.of(policy), Way.WHOLE);
        try {
            NestingInternals.updateThroughCopy(document, Document.type(), copy -> write.runOn(copy, edit));
            return Optional.empty();
        } catch (IllegalArgumentException thrown) {
            if (thrown != write.refusal) {
                throw thrown;
            }
            return Optional.of(thrown);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the mutators may have caught the refusal, and thrown something else
    private void runOn(Document copy, Consumer<? super Document> mutators) {
        copy.beginCheckedWrite(this, original);
        try {
            mutators.accept(copy);
        } catch (Throwable thrown) {
            if (way == Way.WHOLE
                    || thrown == refusal
                    || thrown instanceof VirtualMachineError
                    || lossIn(copy).isPresent()) {
                throw thrown;
            }
            failure = thrown;
            return;
        }
        lossIn(copy).ifPresent(loss -> {
            Throwable cause = Objects.requireNonNullElse(loss.getCause(), loss);
            IllegalArgumentException unreadable = new IllegalArgumentException(
                    "the record in " + original.description() + " could not be read after this change, so nothing was"
                            + " written: " + cause,
                    cause);
            refusal = unreadable;
            throw unreadable;
        });
    }

    @SuppressWarnings("unchecked") // Kotlin can throw any exception from a function
    private <X extends Throwable> void throwFailure() throws X {
        if (failure != null) {
            throw (X) failure;
        }
    }

    /**
     * Notes that the fields of some kinds at a path are about to change, and refuses a new key that its map cannot have.
     *
     * @param isPlanned whether the change is a part of the write of JSON or of a record
     */
    void noteChange(Document copy, List<String> path, Set<Kind> kinds, boolean isRemoval, boolean isPlanned) {
        DeclaredPath unfit = null;
        boolean fits = false;
        for (Map.Entry<Policy<?>, Set<Enclosing>> each : changed.entrySet()) {
            DeclaredPath declared = new DeclaredPath(each.getKey(), path);
            FieldForm field = declared.field;
            if (isRemoval && field != null && !kinds.contains(field.kind())) {
                continue; // a migration removes the field of the former kind, and then writes the record
            } else if (way != Way.QUICK_PATH) {
                each.getValue().addAll(declared.records);
            } else if (!isPlanned && declared.component != null && field != null && isSingle(field.kind())) {
                each.getValue().add(declared.records.get(declared.records.size() - 1));
            }
            unfit = declared.unfitKeys == null ? unfit : declared;
            fits |= declared.unfitKeys == null && field != null;
        }
        if (unfit != null && !fits && !isRemoval) {
            refuseIfNew(copy, path.subList(0, unfit.unfitLevel + 1), Objects.requireNonNull(unfit.unfitKeys));
        }
    }

    private static boolean isSingle(Kind kind) {
        return kind.isRegister() || kind == Kind.COUNTER || kind == Kind.FLAG;
    }

    private void refuseIfNew(Document copy, List<String> entry, KeyForm keys) {
        List<String> map = entry.subList(0, entry.size() - 1);
        String key = entry.get(map.size());
        if (Place.documentsAt(copy, List.of(map)).stream()
                .allMatch(any -> any.kindsOf(key).isEmpty())) {
            throw refuse("a key of the field " + String.join("/", map), JsonValues.unfit(keys.form(), key));
        }
    }

    /** Refuses a value or an element that is given by path. */
    void checkValue(Place place, Kind kind, Object value) {
        List<ValueForm> forms = formsAt(place, kind);
        boolean isNull = kind == Kind.REGISTER && value.equals(FieldForm.NULL);
        if (!forms.isEmpty() && !isNull && forms.stream().noneMatch(form -> reads(form, value))) {
            throw refuse("the field " + place, JsonValues.unfit(forms.get(0), value));
        }
    }

    /** Refuses an increment by path after which a count would no longer fit its class. */
    void checkIncrement(Place place, long amount) {
        List<ValueForm> forms = formsAt(place, Kind.COUNTER);
        BigInteger count = place.bigCount();
        if (forms.stream().anyMatch(form -> holds(form, count))) {
            BigInteger sum = count.add(BigInteger.valueOf(amount));
            if (forms.stream().noneMatch(form -> holds(form, sum))) {
                throw refuse("the field " + place, JsonValues.unfit(forms.get(0), PlainValues.of(sum)));
            }
        }
    }

    /**
     * Returns the stored form of a value or an element in JSON; empty if no class has such a field.
     *
     * @param example what the field holds now. A class that reads it is preferred
     */
    Optional<Object> storedFormOf(Place place, Kind kind, @Nullable Object example, Object json) {
        List<ValueForm> forms = formsAt(place, kind);
        forms.sort(Comparator.comparing(form -> example == null || !reads(form, example)));
        JsonValues.Unfit first = null;
        for (ValueForm form : forms) {
            try {
                return Optional.of(form.stored(JsonValues.of(form, json)));
            } catch (JsonValues.Unfit unfit) {
                first = first == null ? unfit : first;
            }
        }
        if (first != null) {
            throw refuse("the field " + place, first);
        }
        return Optional.empty();
    }

    /** Returns what the first class that has a field declares for it. */
    Optional<FieldForm> fieldAt(Place place) {
        return fieldsAt(place).stream().findFirst();
    }

    /** Returns whether a field is within an item of a list that merges by id, and one of the classes has no component for it. */
    boolean isUndeclaredInItem(Place place) {
        return changed.keySet().stream()
                .map(policy -> new DeclaredPath(policy, place.names()))
                .anyMatch(declared -> declared.isInItem && declared.field == null);
    }

    /** Refuses to replace items that the record leaves out by new ones, as an array would that a client has made from the record. */
    void checkShown(Place place, ListForm list, List<String> removed) {
        for (Policy<?> policy : removed.isEmpty() ? Set.<Policy<?>>of() : changed.keySet()) {
            DeclaredPath declared = new DeclaredPath(policy, place.names());
            if (declared.field != null && list.equals(declared.field.compound())) {
                Enclosing owner = declared.records.get(declared.records.size() - 1);
                Object record = owner.policy()
                        .read(
                                Place.documentsAt(place.document(), List.of(owner.path())),
                                owner.path().size() + 1)
                        .orNull();
                Object shown = record == null || declared.component == null
                        ? list.shownAt(List.of(place))
                        : declared.component.contentIn(record);
                Set<String> names = list.items().byName(shown).keySet();
                for (String name : removed) {
                    if (!names.contains(name) && new StoredItems(place).has(name)) {
                        String why =
                                "would lose the item " + name + ", which the record does not show. Write the record,"
                                        + " or remove that item in a write that adds none";
                        throw refuse("the field " + place, new JsonValues.Unfit(why, null));
                    }
                }
            }
        }
    }

    /** Returns whether a null has to be stored in a register, because a class would read its absence as a default. */
    boolean storesNull(Place place) {
        return changed.keySet().stream()
                .map(policy -> new DeclaredPath(policy, place.names()).component)
                .anyMatch(component -> component != null && component.isNullableWithDefault());
    }

    private List<FieldForm> fieldsAt(Place place) {
        List<FieldForm> fields = new ArrayList<>(1);
        for (Policy<?> policy : changed.keySet()) {
            FieldForm field = new DeclaredPath(policy, place.names()).field;
            if (field != null) {
                fields.add(field);
            }
        }
        return fields;
    }

    private List<ValueForm> formsAt(Place place, Kind kind) {
        List<ValueForm> forms = new ArrayList<>(1);
        for (FieldForm field : fieldsAt(place)) {
            if (field.kind() == kind) {
                forms.add(field.form());
            }
        }
        return forms;
    }

    private static boolean reads(ValueForm form, Object value) {
        try {
            return form.shown(value, "")
                    .filter(shown -> !(shown instanceof InvalidValue))
                    .isPresent();
        } catch (IncompatibleTypeException | ArithmeticException _) {
            return false;
        }
    }

    private static boolean holds(ValueForm form, BigInteger count) {
        try {
            Object _ = form.counted(count);
            return true;
        } catch (ArithmeticException _) {
            return false;
        }
    }

    IllegalArgumentException refuse(String subject, JsonValues.Unfit unfit) {
        IllegalArgumentException exception = new IllegalArgumentException(
                subject + " of " + original.description() + " " + unfit.getMessage() + ". Nothing was written",
                unfit.getCause());
        refusal = exception;
        return exception;
    }

    /* Returns why a class could not read a record any more. A migration may do that, if another class can then read what it could not. */
    private Optional<RuntimeException> lossIn(Document copy) {
        for (Set<Enclosing> records : changed.values()) {
            for (Enclosing record : records) {
                RuntimeException loss = failureOf(record, copy);
                if (loss == null && record.path().isEmpty() && isRemoved(record, copy) && isIn(record, original)) {
                    loss = new IllegalStateException(record.policy().type().getName() + " would lack a value");
                }
                if (loss != null && failureOf(record, original) == null && !isMigration(copy)) {
                    return Optional.of(loss);
                }
            }
        }
        return Optional.empty();
    }

    private boolean isMigration(Document copy) {
        return changed.size() > 1
                && changed.keySet().stream()
                        .map(policy -> new Enclosing(policy, List.of()))
                        .anyMatch(record -> isIn(record, copy) && !isIn(record, original));
    }

    private static boolean isIn(Enclosing record, Document root) {
        return !root.isEmpty() && failureOf(record, root) == null && !isRemoved(record, root);
    }

    private static boolean isRemoved(Enclosing record, Document root) {
        return !root.isEmpty() && new OutermostRecord(root, record.policy()).isRemoved();
    }

    private static @Nullable RuntimeException failureOf(Enclosing record, Document root) {
        List<Document> documents = Place.documentsAt(root, List.of(record.path()));
        if (documents.isEmpty() || root.isEmpty()) {
            return null;
        }
        try {
            root.dropOutdatedReads();
            Read read = record.path().isEmpty()
                    ? new OutermostRecord(root, record.policy()).readUnlessRemoved()
                    : new Remainders(record.policy())
                            .ofNested(documents, record.path().size() + 1);
            return read instanceof Read.Refused refused ? refused.reason() : null;
        } catch (IncompatibleTypeException | ArithmeticException unreadable) {
            return unreadable;
        }
    }
}
