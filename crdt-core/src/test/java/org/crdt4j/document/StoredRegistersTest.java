// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A component that was stored as a register and has got an annotation is read, and is changed only after a migration. */
final class StoredRegistersTest extends TwoWriters {

    record Whole<T>(String name, @MergeAs(Kind.REGISTER) T part) {}

    record Listed(String name, @MergeAs(Kind.LIST) List<String> part) {}

    record Movable(String name, @MergeAs(Kind.MOVABLE_LIST) List<String> part) {}

    record Tagged(String name, Set<String> part) {}

    record Keyed(String name, @MergeByKey Map<String, Integer> part) {}

    record Cart(String name, @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> part) {}

    record Counted(String name, @MergeAs(Kind.COUNTER) long part) {}

    record Noted(String name, @MergeAs(Kind.TEXT) String part) {}

    record Flagged(String name, @MergeAs(Kind.FLAG) boolean part) {}

    record Case(Object register, Record stored, Record changed) {}

    static List<Case> cases() {
        return List.of(
                new Case(List.of("a"), new Listed("Gull", List.of("a")), new Listed("Tern", List.of("a", "b"))),
                new Case(List.of("a"), new Movable("Gull", List.of("a")), new Movable("Tern", List.of())),
                new Case(Set.of("a"), new Tagged("Gull", Set.of("a")), new Tagged("Tern", Set.of("b"))),
                new Case(Map.of("a", 2), new Keyed("Gull", Map.of("a", 2)), new Keyed("Tern", Map.of("b", 2))),
                new Case(Map.of("a", 2), new Cart("Gull", Map.of("a", 2)), new Cart("Tern", Map.of("a", 3))),
                new Case(7, new Counted("Gull", 7), new Counted("Tern", 8)),
                new Case("calm", new Noted("Gull", "calm"), new Noted("Tern", "calm sea")),
                new Case(true, new Flagged("Gull", true), new Flagged("Tern", false)));
    }

    private void migrate(Class<? extends Record> type, String... path) {
        dublin.update(transaction -> {
            var document = transaction.document("shared");
            Record record = document.read(type);
            document.update(it -> it.at(path).removeOnly(Kind.REGISTER));
            document.write(record);
        });
    }

    @ParameterizedTest
    @MethodSource("cases")
    void register_isRead_andChangedOnlyAfterItsMigration(Case it) {
        Class<? extends Record> type = it.stored().getClass();
        bothHave(new Whole<>("Gull", it.register()));
        assertEquals(List.of(), LoggedAdvice.during(() -> assertAgreeOn(it.stored())));
        assertEquals(Map.of(), bob.hiddenParts(type));

        String message = assertThrows(IncompatibleTypeException.class, () -> bob.write(it.changed()))
                .getMessage();
        assertTrue(message.contains("at(\"part\").removeOnly(Kind.REGISTER)"), message);
        assertAgreeOn(it.stored());

        migrate(type, "part");
        migrate(type, "part");
        assertAgreeOn(it.stored());
        bob.write(it.changed());
        assertAgreeOn(it.changed());
    }

    @Test
    void otherComponents_areChangedBeforeAndBesideTheMigration() {
        bothHave(new Whole<>("Gull", 7));
        bob.updateOrCreate(Counted.class, it -> new Counted("Tern", it.part()));
        migrate(Counted.class, "part");
        assertAgreeOn(new Counted("Tern", 7));

        ann.write(new Counted("Tern", 8));
        bob.write(new Counted("Tern", 8));
        assertAgreeOn(new Counted("Tern", 9));
    }

    @Test
    void registerInAnItem_isMigratedByItsPath() {
        record OldBoat(int id, int trips) {}
        record OldFleet(@MergeById("id") List<OldBoat> boats) {}
        record Boat(int id, @MergeAs(Kind.COUNTER) int trips) {}
        record Fleet(@MergeById("id") List<Boat> boats) {}
        bothHave(new OldFleet(List.of(new OldBoat(1, 7), new OldBoat(2, 3))));
        Runnable sail =
                () -> bob.update(it -> it.at("boats").records(Boat.class, "id").update(1, old -> new Boat(1, 8)));

        String message =
                assertThrows(IncompatibleTypeException.class, sail::run).getMessage();
        assertTrue(message.contains("at(\"boats\", \"1\", \"trips\")"), message);
        migrate(Fleet.class, "boats", "1", "trips");
        exchange();
        sail.run();

        assertAgreeOn(new Fleet(List.of(new Boat(1, 8), new Boat(2, 3))));
    }

    @Test
    void registerOfAnotherClass_isRefused() {
        bothHave(new Whole<>("Gull", 7));

        assertThrows(IncompatibleTypeException.class, () -> bob.read(Listed.class));
    }

    @Test
    void registerBesideAFieldOfTheNewKind_isNotRead() {
        bob.write(new Counted("Gull", 2));
        bothHave(new Whole<>("Gull", 7));

        ann.write(new Counted("Gull", 0));
        assertAgreeOn(new Counted("Gull", 0));
        assertEquals(
                Set.of(FieldPath.of(Kind.REGISTER, "part")),
                ann.hiddenParts(Counted.class).keySet());
    }

    @Test
    void registerThatADeletionHasLeft_doesNotStopANewRecord() {
        bothHave(new Whole<>("Gull", 7));
        ann.delete();
        bob.write(new Whole<>("Gull", 8));
        exchange();

        ann.write(new Counted("Tern", 1));

        assertAgreeOn(new Counted("Tern", 1));
    }

    @Test
    void standInOfARemovedCounter_needsNoMigration() {
        record Later(String name) {}
        ClassHistory history = ClassHistory.start("name", "part").inDocuments().removed("part", -1L);
        Replica oslo = Replica.builder("oslo")
                .codec(Codec.builder().register(Later.class, 100, history).build())
                .open();
        oslo.document("shared").write(new Later("Gull"));
        oslo.deltasSince(dublin.version()).forEach(dublin::receive);

        ann.updateOrCreate(Counted.class, it -> new Counted(it.name(), it.part() + 1));

        assertAgreeOn(new Counted("Gull", 1));
    }
}
