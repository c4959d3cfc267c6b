// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The mark of a record shows its deletion beside any edit that leaves a register, and no reader sees the mark. */
final class RecordMarkTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Stop(int id, String port) {}

    record Boat(
            @Nullable String name,
            @Nullable String port,
            @Nullable String flag,
            Set<String> crew,
            @MergeAs(Kind.COUNTER) int trips,
            @MergeById("id") List<Stop> stops) {}

    record Trips(@MergeAs(Kind.COUNTER) int trips) {}

    record Flag(@Nullable String flag) {}

    private static final Boat GULL = new Boat("Gull", "Cork", null, Set.of(), 0, List.of());

    private static Named<Consumer<ReplicatedDocument>> edit(String name, Consumer<ReplicatedDocument> edit) {
        return Named.of(name, edit);
    }

    private static Named<Consumer<ReplicatedDocument>> byPath(String name, Consumer<Document> edit) {
        return edit(name, document -> document.update(edit));
    }

    static List<Named<Consumer<ReplicatedDocument>>> editsByClass() {
        return List.of(
                edit("first element", it -> it.write(new Boat("Gull", "Cork", null, Set.of("Eve"), 0, List.of()))),
                edit("first value", it -> it.write(new Boat("Gull", "Cork", "IE", Set.of(), 0, List.of()))),
                edit("null and a count", it -> it.write(new Boat(null, "Cork", null, Set.of(), 1, List.of()))),
                edit("smaller class", it -> it.updateOrCreate(Trips.class, old -> new Trips(1))),
                edit("smaller class with a register", it -> it.updateOrCreate(Flag.class, old -> new Flag("IE"))),
                byPath(
                        "first item",
                        it -> it.at("stops").records(Stop.class, "id").add(new Stop(1, "Vigo"))));
    }

    static List<Named<Consumer<ReplicatedDocument>>> editsWithoutAClass() {
        return List.of(
                byPath("assignment", it -> it.at("port").assign("Vigo")),
                byPath("element", it -> it.at("crew").add("Eve")),
                byPath("nested field", it -> it.at("owner", "name").assign("Eve")),
                byPath("text", it -> it.at("log").updateText(text -> text.append("calm"))),
                byPath("removal and a count", it -> {
                    it.at("name").remove();
                    it.at("trips").increment(1);
                }),
                edit("changed JSON", it -> it.write(Map.of("name", "Gull", "port", "Vigo"))),
                edit("JSON with another field", it -> it.write(Map.of("port", "Cork", "flag", "IE"))));
    }

    private void assertStaysDeletedBeside(Consumer<ReplicatedDocument> edit) {
        ann.delete();
        edit.accept(bob);
        assertTrue(bob.exists());
        exchange();

        for (Replica replica : List.of(dublin, madrid, RemovedRecordsTest.copyOf(madrid))) {
            assertEquals(Optional.empty(), replica.document("shared").find(Boat.class));
            assertEquals(Set.of(), replica.names());
        }
        bob.write(GULL);
        assertAgreeOn(GULL);
    }

    @ParameterizedTest
    @MethodSource({"editsByClass", "editsWithoutAClass"})
    void deletion_winsAgainstAnEditThatLeavesARegister(Consumer<ReplicatedDocument> edit) {
        bothHave(GULL);
        assertStaysDeletedBeside(edit);
    }

    @ParameterizedTest
    @MethodSource("editsByClass")
    void deletion_winsInADocumentThatWasCreatedWithoutTheMark(Consumer<ReplicatedDocument> edit) {
        ann.write(Map.of("name", "Gull", "port", "Cork"));
        exchange();
        assertStaysDeletedBeside(edit);
    }

    /** The record is written into a document that has another field, so only that field is a written one. */
    private void bothHaveARecordWithoutWrittenFields() {
        ann.update(document -> document.at("draft").assign(true));
        ann.write(GULL);
        ann.update(document -> document.at("draft").remove());
        exchange();
    }

    @Test
    void editAfterTheRemovalOfTheFirstField_writesNoOtherRegister() {
        bothHaveARecordWithoutWrittenFields();
        ann.write(new Boat("Tern", "Cork", null, Set.of(), 0, List.of()));
        bob.write(new Boat("Gull", "Vigo", null, Set.of(), 0, List.of()));

        assertAgreeOn(new Boat("Tern", "Vigo", null, Set.of(), 0, List.of()));
    }

    @ParameterizedTest
    @MethodSource({"editsByClass", "editsWithoutAClass"})
    void deletion_winsAfterTheRemovalOfTheFirstField(Consumer<ReplicatedDocument> edit) {
        bothHaveARecordWithoutWrittenFields();
        assertStaysDeletedBeside(edit);
    }

    @Test
    void concurrentNullsInADocumentWithoutTheMark_areNoDeletion() {
        ann.write(Map.of("name", "Gull", "port", "Cork"));
        bothHave(new Boat("Gull", "Cork", null, Set.of("Eve"), 0, List.of()));

        ann.write(new Boat(null, "Cork", null, Set.of("Eve"), 0, List.of()));
        bob.write(new Boat("Gull", null, null, Set.of("Eve"), 0, List.of()));

        assertAgreeOn(new Boat(null, null, null, Set.of("Eve"), 0, List.of()));
    }

    @Test
    void mark_isInNoValueAndNoReport() {
        List<MapChange<FieldPath, ?>> reports = new ArrayList<>();
        Document plain = new Document();
        plain.observe(reports::add);
        bob.onChange(event -> reports.add(event.change()));
        Boat sailed = new Boat("Gull", "Cork", null, Set.of(), 1, List.of());

        for (Boat boat : List.of(GULL, sailed)) {
            plain.write(boat);
            bothHave(boat);
        }

        assertTrue(plain.stores(Deletions.MARK));
        assertEquals(3, plain.keys().size());
        assertFalse(plain.keys().contains(Deletions.MARK));
        assertEquals(Set.copyOf(plain.keys()), bob.snapshot().keySet());
        assertEquals(Map.of("name", "Gull", "port", "Cork", "trips", 1L), bob.toMap());
        assertEquals(Map.of(), bob.hiddenParts(Boat.class));
        plain.writeMap(plain.toMap(), Map.of());
        assertTrue(plain.isEmpty());
        ann.delete();
        exchange();
        assertTrue(reports.stream().noneMatch(MapChange::isEmpty), reports::toString);
        assertFalse(reports.toString().contains("@written"), reports::toString);
    }

    @Test
    void recordThatHasOnlyTheMark_isFoundHeardAndRestored() {
        record Route(Optional<Stop> first) {}
        Route none = new Route(Optional.empty());
        List<Boolean> heard = new ArrayList<>();
        bob.onChange(event -> heard.add(event.change().isEmpty()));

        bothHave(none);
        assertEquals(Map.of(), bob.snapshot());
        Replica earlier = RemovedRecordsTest.copyOf(madrid);
        ann.delete();
        exchange();
        assertEquals(List.of(true, true), heard);
        restore(madrid, earlier);

        assertEquals(Optional.of(none), bob.find(Route.class));
    }

    @Test
    void updateIfPresent_changesARecord_andCreatesNone() {
        UnaryOperator<Trips> sail = it -> new Trips(it.trips() + 1);
        Consumer<Boolean> isChanged = expected -> {
            var version = madrid.version();
            assertEquals(expected, bob.updateIfPresent(Trips.class, sail));
            assertEquals(expected, bob.updateIfPresent(Policy.of(Trips.class), sail));
            assertEquals(expected, bob.updateIfPresent(it -> it.at("trips").increment(1)));
            madrid.update(tx -> assertEquals(expected, tx.document("shared").updateIfPresent(Trips.class, sail)));
            assertEquals(expected, !version.equals(madrid.version()));
        };

        isChanged.accept(false);
        bothHave(GULL);
        isChanged.accept(true);
        assertAgreeOn(new Trips(4));
        bob.delete();
        isChanged.accept(false);
        assertEquals(Set.of(), madrid.names());
    }

    @Test
    void updateIfPresent_leavesTheRemainderOfADeletionAlone() {
        Document one = new Document();
        one.write(GULL);
        Document other = one.fork();
        one.clear();
        other.updateIfPresent(Trips.class, it -> new Trips(1));
        assertEquals(1, other.read(Boat.class).trips());
        one.merge(other);

        assertTrue(one.updateIfPresent(Boat.class, it -> GULL).isBottom());
        assertEquals(Optional.empty(), one.find(Boat.class));
    }
}
