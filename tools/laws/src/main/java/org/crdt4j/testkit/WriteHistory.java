// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.reflect.InvocationTargetException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.PlainValues;
import org.crdt4j.error.CrdtException;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.replica.AnyRecords;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedRecord;
import org.jspecify.annotations.Nullable;

/**
 * Writes one record at two replicas in all ways, and checks the law {@code WritesReadBack} after each write. Merges, JSON and paths store
 * values that no constructor has seen, so the later writes meet a record that its constructor has corrected. What they store of
 * such corrections must not undo a concurrent edit.
 *
 * @param <R> the record or data class
 */
final class WriteHistory<R> {

    /** A way to write a record. */
    enum Way {
        CLASS,
        FORM,
        CONDITIONAL_FORM,
        JSON,
        PATH,
        UNFIT_JSON
    }

    private static final List<Way> WAYS_BY_CLASS = List.of(Way.CLASS, Way.FORM, Way.CONDITIONAL_FORM);

    private static final String LAW = "WritesReadBack";
    private static final int STEPS = 16;
    private static final List<Object> UNFIT = List.of("?", 2.5, 1L << 40, true, List.of(2.5), Map.of("?", true));

    final List<String> transcript = new ArrayList<>();

    /** How many writes of each way were stored and compared with the next read. */
    final Map<Way, Integer> compared = new EnumMap<>(Way.class);

    private final Class<R> type;
    private final List<String> names;
    private final Shape.OfRecord shape;
    private final Random random;

    WriteHistory(Class<R> type, Shape.OfRecord shape, Random random) {
        this.type = type;
        this.shape = shape;
        this.random = random;
        names = RecordType.of(type).names();
    }

    /** Runs the history, and throws a {@link LawViolation} if the law does not hold. */
    void run(Codec codec) {
        try (Replica first = open(1, codec);
                Replica second = open(2, codec)) {
            R start = type.cast(shape.random(random, 0));
            transcript.add("both replicas have " + Shape.textOf(start));
            recordAt(first).create(start);
            RecordCase.exchange(first, second);
            for (int step = 0; step < STEPS; step++) {
                boolean isFirst = random.nextBoolean();
                transcript.add("at replica " + (isFirst ? 1 : 2) + ":");
                step(recordAt(isFirst ? first : second));
                if (random.nextInt(3) == 0) {
                    exchange(first, second);
                    editConcurrently(first, second);
                }
            }
        }
    }

    private void exchange(Replica first, Replica second) {
        transcript.add("the replicas exchange their changes");
        RecordCase.exchange(first, second);
    }

    /* The second replica changes the components that a later edit leaves as they are. That is concurrent, or saves an older form. */
    private void editConcurrently(Replica first, Replica second) {
        R shown = shownBy(recordAt(first));
        List<RecordEdit> edits =
                new ArrayList<>(shown == null ? List.of() : RecordLaws.changesOf(shape, shown, random));
        if (shown == null || edits.isEmpty()) {
            return;
        }
        Collections.shuffle(edits, random);
        RecordEdit own = edits.get(0);
        R edited = type.cast(own.applyTo(shown));
        List<RecordPart> others = RecordType.of(type).parts().stream()
                .filter(part -> isSameIn(part, shown, edited))
                .toList();
        ReplicatedRecord<R> record = recordAt(second);
        Map<String, Object> before = record.document().toMap();
        for (RecordPart part : others) {
            edits.stream()
                    .filter(edit -> edit.field().indexOf(part.name()) == 0)
                    .findFirst()
                    .ifPresent(edit -> applyAt(record, 2, edit));
        }
        R changed = shownBy(record);
        Map<String, Object> theirs = record.document().toMap();
        if (changed != null && random.nextInt(3) == 0) {
            transcript.add("at replica 2, in the form from before these changes:");
            if (isStored(record, Way.FORM, own.text().substring(1), () -> record.save(shown, edited))) {
                Optional<R> _ = read(record);
            }
        } else {
            applyAt(recordAt(first), 1, own);
        }
        exchange(first, second);
        Map<String, Object> merged = record.document().toMap();
        for (RecordPart part : others) {
            String name = part.name();
            if (changed != null
                    && !isSameIn(part, shown, changed)
                    && !StoredEdits.survive(before.get(name), theirs.get(name), merged.get(name))) {
                throw new LawViolation(
                        LAW,
                        "a write keeps a concurrent edit of " + name + ", which it has not changed",
                        theirs,
                        merged);
            }
        }
    }

    private static boolean isSameIn(RecordPart part, Object one, Object other) {
        return Objects.equals(Shape.contentOf(part.valueIn(one)), Shape.contentOf(part.valueIn(other)));
    }

    private void applyAt(ReplicatedRecord<R> record, int replica, RecordEdit edit) {
        transcript.add("at replica " + replica + ":");
        try {
            isStored(
                    record,
                    Way.CLASS,
                    edit.text().substring(1),
                    () -> record.update(it -> type.cast(edit.applyTo(it))));
        } catch (RecordEdit.Unfit _) {
            transcript.add("the record does not allow that any more");
        }
    }

    private @Nullable R shownBy(ReplicatedRecord<R> record) {
        try {
            return record.find().orElse(null);
        } catch (IllegalStateException _) {
            return null; // another law reports a merge that the constructor refuses
        }
    }

    private Replica open(int id, Codec codec) {
        return Replica.builder("replica-" + id)
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochSecond(transcript.size()))
                .codec(codec)
                .open();
    }

    private ReplicatedRecord<R> recordAt(Replica replica) {
        return AnyRecords.table(replica, "table", Integer.class, type).at(1);
    }

    private void step(ReplicatedRecord<R> record) {
        R shown = shownBy(record);
        if (shown == null) {
            return;
        }
        switch (random.nextInt(8)) {
            case 0 -> writeArguments(record);
            case 1 -> writeUnfitJson(record);
            default -> edit(record, shown);
        }
    }

    private void edit(ReplicatedRecord<R> record, R shown) {
        List<RecordEdit> edits = RecordLaws.changesOf(shape, Objects.requireNonNull(shown), random);
        if (edits.isEmpty()) {
            return;
        }
        RecordEdit edit = edits.get(random.nextInt(edits.size()));
        R edited = type.cast(edit.applyTo(shown));
        boolean hidesContent = HiddenContent.isIn(record.document().toMap(), shown);
        Way way = WAYS_BY_CLASS.get(random.nextInt(WAYS_BY_CLASS.size()));
        Runnable write = switch (way) {
            case CLASS -> () -> record.update(_ -> edited);
            case FORM -> () -> record.save(shown, edited);
            default -> () -> record.saveIfUnchanged(shown, edited);
        };
        if (isStored(record, way, edit.text().substring(1), write) && !hidesContent) {
            checkRead(record, way, edited);
        }
    }

    /* Writes random arguments of the constructor as JSON, and then changes one of them by its path. */
    private void writeArguments(ReplicatedRecord<R> record) {
        List<@Nullable Object> arguments = new ArrayList<>();
        shape.shapes().get().forEach(component -> arguments.add(component.random(random, 0)));
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        for (int index = 0; index < names.size(); index++) {
            json.put(names.get(index), PlainValues.of(arguments.get(index)));
        }
        ReplicatedDocument document = record.document();
        if (names.isEmpty()
                || !names.containsAll(document.toMap().keySet()) // a renamed component has another key
                || !isStored(record, Way.JSON, "all becomes " + json, () -> document.write(json))) {
            return;
        }
        checkRead(record, Way.JSON, construct(arguments));
        int index = random.nextInt(names.size());
        Object value = shape.shapes().get().get(index).random(random, 0);
        Consumer<Document> change = changeByPath(document, arguments, index, value);
        String text = names.get(index) + " becomes " + Shape.textOf(arguments.get(index));
        if (change != null && isStored(record, Way.PATH, text, () -> document.update(change))) {
            checkRead(record, Way.PATH, construct(arguments));
        }
    }

    /* Returns the mutator that changes an argument, after it has made the same change in the list; null if a path cannot do that. */
    private @Nullable Consumer<Document> changeByPath(
            ReplicatedDocument document, List<@Nullable Object> arguments, int index, @Nullable Object value) {
        String name = names.get(index);
        Set<Kind> kinds = document.read((Document fields) -> fields.at(name).kinds());
        if (kinds.equals(Set.of(Kind.REGISTER)) && isSimple(value)) {
            arguments.set(index, value);
            return fields -> fields.at(name).assign(Objects.requireNonNull(value));
        } else if (kinds.equals(Set.of(Kind.COUNTER)) && arguments.get(index) instanceof Integer count) {
            arguments.set(index, count + 1);
            return fields -> fields.at(name).increment(1);
        } else if (kinds.equals(Set.of(Kind.SET))
                && value instanceof Set<?> added
                && added.stream().allMatch(WriteHistory::isSimple)
                && arguments.get(index) instanceof Set<?> present) {
            Set<Object> all = new LinkedHashSet<>(present);
            all.addAll(added);
            arguments.set(index, all);
            return fields -> added.forEach(fields.at(name)::add);
        }
        return null;
    }

    private static boolean isSimple(@Nullable Object value) {
        return value != null && !(value instanceof Enum) && SimpleValues.of(value.getClass(), 0) != null;
    }

    /* Such a value may happen to fit, so this only checks that all of the record can still be read. */
    private void writeUnfitJson(ReplicatedRecord<R> record) {
        ReplicatedDocument document = record.document();
        Map<String, Object> before = document.toMap();
        Map<String, Object> after = new LinkedHashMap<>(before);
        Object value = UNFIT.get(random.nextInt(UNFIT.size()));
        String name = names.isEmpty() ? "?" : names.get(random.nextInt(names.size()));
        after.put(name, value);
        if (isStored(record, Way.UNFIT_JSON, name + " becomes " + value, () -> document.write(before, after))) {
            Optional<R> _ = read(record);
        }
    }

    private boolean isStored(ReplicatedRecord<R> record, Way way, String text, Runnable write) {
        Map<String, Object> before = record.document().toMap();
        transcript.set(transcript.size() - 1, transcript.get(transcript.size() - 1) + " (" + way + ") " + text);
        try {
            write.run();
            return true;
        } catch (IllegalArgumentException | IllegalStateException | ArithmeticException | CrdtException refusal) {
            transcript.add("that throws " + refusal);
            Map<String, Object> after = record.document().toMap();
            if (!after.equals(before)) {
                throw new LawViolation(LAW, "a write that throws changes nothing", before, after);
            }
            return false;
        }
    }

    private void checkRead(ReplicatedRecord<R> record, Way way, @Nullable Object wanted) {
        Object found = Shape.contentOf(read(record));
        if (wanted == null || !Objects.equals(Shape.contentOf(wanted), found)) {
            throw new LawViolation(
                    LAW,
                    "the next read gives what the constructor makes of the written record",
                    wanted == null ? "a refusal" : Shape.textOf(wanted),
                    found);
        }
        compared.merge(way, 1, Integer::sum);
    }

    private Optional<R> read(ReplicatedRecord<R> record) {
        try {
            return record.find();
        } catch (IllegalStateException | ArithmeticException | CrdtException failure) {
            throw new LawViolation(LAW, "a record can be read after each write", "a record", failure);
        }
    }

    private @Nullable Object construct(List<@Nullable Object> arguments) {
        try {
            return RecordType.of(type).construct(arguments, new BitSet());
        } catch (InvocationTargetException _) {
            return null;
        }
    }
}
