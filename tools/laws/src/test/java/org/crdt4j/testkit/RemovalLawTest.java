// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.document.FieldName;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.document.PlainValues;
import org.crdt4j.house.Scale;
import org.crdt4j.internal.RecordPart;
import org.crdt4j.internal.RecordType;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three replicas edit, remove and add records again. The document is always readable and writable, each shown register has a value that
 * some replica has written there, and only a deletion makes the outermost record absent. One case has the
 * released result, because it is stored like a null beside an edit: the first value of a component in a record without a witness.
 */
@Tag("slow")
final class RemovalLawTest {

    @MergeAs(Kind.DOCUMENT)
    record Span(int from, int to) {
        Span {
            if (from > to) {
                throw new IllegalArgumentException("it ends before it begins");
            }
        }
    }

    record Room(String name, Span open, Set<String> keys) {
        Room {
            Objects.requireNonNull(name);
        }
    }

    record Seat(int id, String guest, @MergeAs(Kind.COUNTER) int bags) {
        Seat {
            if (bags % 3 == 2) {
                throw new IllegalArgumentException("the bags do not fit");
            }
        }
    }

    record Wall(
            String colour,
            Set<String> pictures,
            @MergeAs(Kind.TEXT) String notes) {}

    record Hall(
            String name,
            @MergeByKey Map<Integer, Room> rooms,
            Optional<Wall> wall,
            @MergeById("id") List<Seat> seats) {}

    record Row(@MergeById("id") List<Seat> seats, Optional<Span> open) {}

    record Card(
            String name,
            String city,
            Optional<String> phone,
            @MergeAs(Kind.FLAG) boolean starred) {}

    record Desk(
            @OrElse("oak") String wood,
            int width,
            Wall wall,
            @MergeByKey Map<Integer, Card> cards) {}

    record Nook(Optional<Card> card, Optional<Wall> wall, Optional<String> name) {}

    @ParameterizedTest
    @ValueSource(classes = {Hall.class, Card.class, Wall.class, Nook.class})
    void randomHistories(Class<? extends Record> type) {
        forEachSeed(type, (run, seed) -> run.play(seed % 3 != 0, false));
    }

    record Locker(String owner, int number, int floor, Optional<String> code, Set<String> keys) {}

    @ParameterizedTest
    @ValueSource(classes = {Locker.class, Desk.class, Row.class})
    void recordWithAWitnessOrWithoutRegisters_isWholeOrAbsent(Class<? extends Record> type) {
        forEachSeed(type, (run, seed) -> run.play(seed % 3 != 0, true));
    }

    @MergeAs(Kind.DOCUMENT)
    record Contact(
            @Nullable String phone,
            @Nullable String mail,
            @Nullable String city) {}

    record Pin(Optional<String> text, Set<String> tags) {}

    record Board(@Nullable String title, Optional<Pin> pin) {}

    record Book(@Nullable String title, @MergeByKey Map<Integer, Contact> contacts, Optional<Contact> owner) {}

    @ParameterizedTest
    @ValueSource(classes = {Contact.class, Pin.class, Board.class, Book.class, Nook.class})
    void clearedFieldsOfSparseRecords_areNoRemoval(Class<? extends Record> type) {
        forEachSeed(type, (run, seed) -> run.playWithClears());
    }

    private static void forEachSeed(Class<? extends Record> type, ObjIntConsumer<Run<?>> history) {
        for (int seed = 0; seed < Scale.of(3, 60); seed++) {
            Run<?> run = new Run<>(type, new Random(new SplittableRandom(seed).nextLong()));
            try {
                history.accept(run, seed);
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "seed " + seed + ": " + failure + "\n" + String.join("\n", run.steps), failure);
            } finally {
                run.replicas.forEach(Replica::close);
            }
        }
    }

    private static final class Run<R extends Record> {
        private final Class<R> type;
        private final Random random;
        private final Shape shape;
        private final List<Replica> replicas = new ArrayList<>();
        private final List<String> steps = new ArrayList<>();
        private final List<R> records = new ArrayList<>();
        private final Set<String> written = new HashSet<>();
        private boolean isDeleted;
        private boolean hasAddedField;

        Run(Class<R> type, Random random) {
            this.type = type;
            this.random = random;
            shape = new Shapes(Map.of()).of(type);
            for (int id = 1; id <= 3; id++) {
                replicas.add(Replica.builder("r" + id)
                        .parts()
                        .id(ReplicaId.of(id))
                        .time(() -> Instant.ofEpochSecond(1, 1_000_000L * steps.size()))
                        .open());
            }
        }

        void play(boolean deletes, boolean hasWitness) {
            write(replicas.get(0), type.cast(shape.random(random, 0)));
            replicas.forEach(to -> send(replicas.get(0), to));
            for (int step = 0; step < 30; step++) {
                Replica replica = pick(replicas);
                int choice = random.nextInt(20);
                if (choice < 7) {
                    send(pick(replicas), replica);
                } else if (choice == 7 && deletes) {
                    steps.add(replica.name() + " deletes");
                    replica.document("it").delete();
                    isDeleted = true;
                } else if (choice == 8) {
                    write(replica, pick(records));
                } else {
                    find(replica).ifPresentOrElse(record -> edit(replica, record), () -> saveOldForm(replica));
                }
                if (isDeleted && hasAddedField && !hasWitness) {
                    forEachRegister("", replica.document("none").read(type), written::add);
                }
                check(replica, deletes);
            }
            replicas.forEach(from -> replicas.forEach(to -> send(from, to)));
            for (Replica replica : replicas) {
                check(replica, deletes);
                assertEquals(find(replicas.get(0)), find(replica));
            }
            write(replicas.get(0), records.get(0));
        }

        /* The record is found while the document has content. */
        void playWithClears() {
            write(replicas.get(0), type.cast(shape.random(random, 0)));
            clear(replicas.get(0));
            replicas.forEach(to -> send(replicas.get(0), to));
            for (int step = 0; step < 20; step++) {
                Replica replica = pick(replicas);
                switch (random.nextInt(3)) {
                    case 0 -> send(pick(replicas), replica);
                    case 1 -> clear(replica);
                    default -> find(replica).ifPresent(record -> edit(replica, record));
                }
                Map<String, Object> content = replica.document("it").toMap();
                assertTrue(find(replica).isPresent() || content.isEmpty(), () -> "it has " + content);
            }
        }

        /* Clears a component that can be null. Releases up to 0.4.0 write a null like a removal by path. */
        private void clear(Replica replica) {
            ReplicatedDocument document = replica.document("it");
            String name = pick(RecordType.of(type).parts().stream()
                    .filter(part -> part.genericType().getTypeName().matches("java.lang.String|java.util.Optional.*"))
                    .map(RecordPart::name)
                    .toList());
            boolean isByPath = random.nextBoolean();
            steps.add(replica.name() + " clears " + name + (isByPath ? " by path" : " in JSON"));
            if (isByPath) {
                document.update(it -> it.at(name).remove());
            } else {
                Map<String, @Nullable Object> cleared = new HashMap<>(document.toMap());
                cleared.put(name, null);
                document.write(document.toMap(), cleared);
            }
        }

        private <T> T pick(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private Optional<R> find(Replica replica) {
            Optional<R> found = replica.document("it").find(type);
            assertEquals(found.isPresent(), replica.document("it").exists(), "exists");
            assertEquals(found.isPresent(), replica.names().contains("it"), "names");
            return found;
        }

        private void send(Replica from, Replica to) {
            if (!from.equals(to)) {
                steps.add(from.name() + " sends to " + to.name());
                from.deltasSince(to.version()).forEach(to::receive);
            }
        }

        private void edit(Replica replica, R record) {
            try {
                write(replica, type.cast(pick(shape.editsOf(record, random, 0)).applyTo(record)));
            } catch (RecordEdit.Unfit refused) {
                steps.add("a constructor refuses an edit");
            }
        }

        private void saveOldForm(Replica replica) {
            R before = pick(records);
            try {
                R after = type.cast(pick(shape.editsOf(before, random, 0)).applyTo(before));
                steps.add(replica.name() + " saves " + before + " as " + after);
                forEachRegister("", after, written::add);
                replica.document("it").write(before, after);
            } catch (RecordEdit.Unfit refused) {
                steps.add("a constructor refuses an edit");
            }
        }

        private void write(Replica replica, R record) {
            ReplicatedDocument document = replica.document("it");
            boolean replaces = find(replica).isEmpty() || random.nextInt(3) == 0;
            steps.add(replica.name() + (replaces ? " writes " : " updates to ") + PlainValues.of(record));
            records.add(record);
            Optional<R> before = find(replica);
            Set<FieldName> fields = document.snapshot().keySet();
            forEachRegister("", record, written::add);
            if (replaces) {
                document.write(record);
                assertTrue(document.hiddenParts(type).values().stream().allMatch(reason -> reason.contains("refuses")));
            } else {
                replica.update(transaction -> transaction.document("it").updateOrCreate(type, any -> record));
            }
            assertEquals(Optional.of(record), find(replica));
            hasAddedField |= before.isPresent()
                    && (!fields.containsAll(document.snapshot().keySet()) || replacesAPart(before.get(), record));
        }

        /* An optional record that gets new values in all its registers is added again. */
        private boolean replacesAPart(R before, R after) {
            return RecordType.of(type).parts().stream()
                    .anyMatch(part -> part.valueIn(before) instanceof Optional<?> old
                            && old.orElse(null) instanceof Record
                            && !old.equals(part.valueIn(after))
                            && Collections.disjoint(valuesIn(old), valuesIn(part.valueIn(after))));
        }

        private static Set<String> valuesIn(@Nullable Object record) {
            Set<String> values = new HashSet<>();
            forEachRegister("", record, values::add);
            values.removeIf(value -> value.endsWith(" = null") || value.endsWith(" = Optional.empty"));
            return values;
        }

        private void check(Replica replica, boolean mayBeAbsent) {
            Optional<R> found = find(replica);
            assertTrue(mayBeAbsent || found.isPresent(), "the record is absent without a deletion");
            assertEquals(
                    found.orElseGet(() -> replica.document("none").read(type)),
                    replica.document("it").read(type));
            forEachRegister(
                    "",
                    found,
                    value -> assertTrue(
                            written.contains(value), () -> replica.name() + " shows " + value + " in " + found));
            VersionVector version = replica.version();
            replica.document("it").updateOrCreate(type, same -> same);
            assertEquals(version, replica.version());
        }
    }

    /* Passes on the path and the value of each register. */
    private static void forEachRegister(String path, @Nullable Object value, Consumer<String> action) {
        if (value instanceof Record) {
            for (RecordPart part : RecordType.of(value.getClass()).parts()) {
                Object content = part.valueIn(value);
                boolean isText = part.genericType().getTypeName().equals("java.util.Optional<java.lang.String>");
                if (part.annotation(MergeAs.class) == null) {
                    forEachRegister(path + "/" + part.name(), isText ? String.valueOf(content) : content, action);
                }
            }
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(record -> forEachRegister(path, record, action));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, record) -> forEachRegister(path + "/" + key, record, action));
        } else if (value instanceof List<?> seats) {
            seats.forEach(seat -> forEachRegister(path + "/" + ((Seat) seat).id(), seat, action));
        } else if (!(value instanceof Set)) {
            action.accept(path + " = " + value);
        }
    }
}
