// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Documents that were written before a component got {@link MergeById} or {@link MergeByKey#valuesAs}. */
class FormerKindsTest {

    @MergeAs(Kind.DOCUMENT)
    record Task(int id, String title, boolean done) {}

    record OldPlan(List<Task> tasks) {}

    record Plan(@MergeById("id") List<Task> tasks) {}

    private static final Codec CODEC = Codec.builder().register(Task.class, 100).build();
    private static final Task ROOF = new Task(1, "roof", false);
    private static final Task DOOR = new Task(2, "door", true);
    private static final Task WALL = new Task(3, "wall", false);

    private final Replica dublin = Replica.builder("dublin").codec(CODEC).open();
    private final Replica madrid = Replica.builder("madrid").codec(CODEC).open();
    private final ReplicatedDocument ann = dublin.document("shared");
    private final ReplicatedDocument bob = madrid.document("shared");

    private void exchange() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    private static Policy<OldPlan> as(Kind kind) {
        return Policy.of(OldPlan.class).field("tasks", kind);
    }

    private static RecordList<Task> tasks(Document document) {
        return document.at("tasks").records(Task.class, "id");
    }

    @ParameterizedTest
    @EnumSource(names = {"REGISTER", "LIST", "MOVABLE_LIST"})
    void storedList_staysReadableForBothVersions_untilItIsConverted(Kind kind) {
        bob.updateOrCreate(as(kind), it -> new OldPlan(List.of(ROOF, DOOR)));
        exchange();
        assertEquals(new Plan(List.of(ROOF, DOOR)), ann.read(Plan.class));
        assertEquals(Optional.of(DOOR), ann.read(it -> tasks(it).find(2)));
        assertThrows(
                IllegalStateException.class, () -> ann.update(it -> tasks(it).remove(1)));

        ann.write(new Plan(List.of(ROOF, WALL, DOOR)));
        exchange();
        assertEquals(new OldPlan(List.of(ROOF, WALL, DOOR)), bob.read(as(kind)));

        ann.update(it -> assertTrue(tasks(it).convert()));
        exchange();
        bob.update(it -> assertFalse(tasks(it).convert()));
        assertEquals(Set.of(Kind.DOCUMENT), bob.read(it -> it.at("tasks").kinds()));
        ann.write(new Plan(List.of(new Task(1, "tiles", false), WALL, DOOR)));
        bob.write(new Plan(List.of(new Task(1, "roof", true), WALL, DOOR)));
        exchange();
        assertEquals(new Plan(List.of(new Task(1, "tiles", true), WALL, DOOR)), bob.read(Plan.class));
    }

    @ParameterizedTest
    @EnumSource(names = {"REGISTER", "LIST", "MOVABLE_LIST"})
    void itemsThatAnOldVersionAddsToAConvertedList_areShown_andTakenOverByTheNextChange(Kind kind) {
        ann.write(new Plan(List.of(ROOF)));
        bob.updateOrCreate(as(kind), it -> new OldPlan(List.of(DOOR, WALL)));
        exchange();
        assertEquals(new Plan(List.of(ROOF, DOOR, WALL)), ann.read(Plan.class));

        ann.write(new Plan(List.of(ROOF, DOOR)), new Plan(List.of(DOOR, ROOF)));
        assertEquals(new Plan(List.of(DOOR, ROOF, WALL)), ann.read(Plan.class));
        assertEquals(Set.of(Kind.DOCUMENT), ann.read(it -> it.at("tasks").kinds()));

        ann.updateOrCreate(
                as(kind), it -> new OldPlan(List.of(new Task(4, "gate", false), new Task(5, "path", false))));
        ann.update(it -> assertTrue(tasks(it).remove(4)));
        assertEquals(new Plan(List.of(DOOR, ROOF, WALL, new Task(5, "path", false))), ann.read(Plan.class));
    }

    @Test
    void storedListWithOneIdTwice_isShown_andConvertedOnlyAfterOneIsRemoved() {
        List<Task> twice = List.of(ROOF, new Task(1, "roof", true));
        ann.updateOrCreate(as(Kind.LIST), it -> new OldPlan(twice));

        assertThrows(
                IllegalArgumentException.class, () -> ann.update(it -> tasks(it).convert()));
        assertEquals(new Plan(twice), ann.read(Plan.class));

        ann.write(new Plan(twice.subList(1, 2)));
        ann.update(it -> tasks(it).convert());
        assertEquals(new Plan(twice.subList(1, 2)), ann.read(Plan.class));
    }

    record OldHouse(
            @MergeByKey(valuesAs = Kind.REGISTER) Map<String, List<Task>> rooms,
            @MergeByKey Map<String, String> texts) {}

    record House(
            @MergeByKey @MergeById("id") Map<String, List<Task>> rooms,
            @MergeByKey(valuesAs = Kind.TEXT) Map<String, String> texts) {}

    @Test
    void valuesOfAMapThatAreRegisters_stayRegisters_andTheLogSaysSoOnce() {
        ann.write(new OldHouse(Map.of("a", List.of(ROOF), "b", List.of()), Map.of("a", "red", "b", "gone")));

        List<String> lines = LoggedAdvice.during(() -> {
            assertEquals(
                    new House(Map.of("a", List.of(ROOF), "b", List.of()), Map.of("a", "red", "b", "gone")),
                    ann.read(House.class));
            ann.write(new House(Map.of("a", List.of(ROOF, DOOR)), Map.of("a", "blue", "c", "new")));
        });

        assertEquals("new", ann.read(it -> it.at("texts", "c").text()));
        assertThrows(IncompatibleTypeException.class, () -> ann.read(OldHouse.class));
        ann.update(it -> it.at("texts", "c").remove());
        assertEquals(new OldHouse(Map.of("a", List.of(ROOF, DOOR)), Map.of("a", "blue")), ann.read(OldHouse.class));
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).contains("House.rooms") && lines.get(0).contains("convert"), lines::toString);
        assertTrue(lines.get(1).contains("House.texts"), lines::toString);
    }

    record Keyed(@MergeByKey Map<Integer, Task> tasks) {}

    record Listed(@MergeById("id") List<Task> tasks) {}

    @Test
    void mapThatHasBecomeAList_isRefused() {
        ann.write(new Keyed(Map.of(1, ROOF)));

        Exception refusal = assertThrows(IncompatibleTypeException.class, () -> ann.read(Listed.class));

        assertTrue(refusal.getMessage().contains("Listed.tasks"), refusal::getMessage);
    }
}
