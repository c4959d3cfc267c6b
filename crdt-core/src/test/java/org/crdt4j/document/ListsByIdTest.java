// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.crdt4j.document.Checklists.plan;
import static org.crdt4j.document.Checklists.planOf;
import static org.crdt4j.document.Checklists.task;
import static org.crdt4j.document.Checklists.tasks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.document.Checklists.Plan;
import org.crdt4j.document.Checklists.Task;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.History;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Lists of records that merge by id. */
class ListsByIdTest extends TwoWriters {

    @Test
    void tickRewordingAndNotesOfOneItem_areAllKept() {
        bothHave(planOf(0, 1));
        ann.updateOrCreate(Plan.class, it -> it.with(0, task -> task.ticked().noting("moss")));
        bob.updateOrCreate(
                Plan.class,
                it -> it.with(0, task -> task.ticked().titled("roof").noting("leak")));

        assertAgreeOn(plan(task(0).ticked().titled("roof").noting("leak").noting("moss"), task(1)));
    }

    @Test
    void movedItem_keepsAConcurrentEdit_andIsThereOnceIfBothMoveIt() {
        bothHave(planOf(1, 2, 3, 4));
        ann.write(planOf(2, 3, 4, 1));
        bob.write(planOf(2, 3, 4, 1).with(1, Task::ticked));

        assertAgreeOn(planOf(2, 3, 4, 1).with(1, Task::ticked));
    }

    @Test
    void listsInsideItems_mergeTheSameWay() {
        bothHave(plan(task(1).withSteps(task(1), task(2), task(3))));
        ann.write(plan(task(1).withSteps(task(2), task(3), task(1).ticked())));
        bob.write(plan(task(1).withSteps(task(4), task(1).titled("first"), task(2), task(3))));

        assertAgreeOn(plan(
                task(1).withSteps(task(4), task(2), task(3), task(1).ticked().titled("first"))));
    }

    @Test
    void sameIdAddedTwice_isOneItem_andSurvivesTheRemovalOfOneAddition() {
        ann.write(plan(task(1).ticked(), task(2).titled("of Ann")));
        ann.write(plan(task(1).ticked()));
        bob.write(plan(task(1).noting("leak"), task(2)));
        exchange();

        assertEquals(
                Set.of(task(1).ticked().noting("leak"), task(2)),
                Set.copyOf(ann.read(Plan.class).tasks()));
        assertEquals(2, ann.read(Plan.class).tasks().size());
        assertAgreeOn(ann.read(Plan.class));
    }

    @Test
    void removal_winsOverAnEditAndAMove_andTheIdCanBeUsedAgain() {
        bothHave(plan(task(1).withSteps(task(7)), task(2), task(3), task(4)));
        ann.write(planOf(3, 4));
        bob.write(plan(task(1).ticked().noting("late").withSteps(task(7), task(8)), task(3), task(4), task(2)));
        assertAgreeOn(planOf(3, 4));
        assertEquals(Optional.empty(), ann.read(it -> tasks(it).find(1)));

        Plan again = plan(task(2), task(3), task(1).withSteps(task(8)), task(4));
        ann.write(again);
        assertAgreeOn(again);
    }

    @Test
    void deletionOfTheDocument_leavesOnlyTheItemsThatWereAddedConcurrently() {
        bothHave(planOf(1, 2));
        ann.delete();
        bob.write(planOf(1, 2, 3).with(1, Task::ticked));

        assertAgreeOn(planOf(3));
    }

    @Test
    void writeOfAnOldCopy_keepsWhatHasArrivedSince() {
        bothHave(planOf(1, 2, 3, 4, 5));
        Plan read = ann.read(Plan.class);
        bob.write(planOf(2, 4, 5, 1, 6).with(2, Task::ticked));
        exchange();

        ann.write(
                read,
                planOf(1, 7, 2, 3, 5, 8).with(2, task -> task.titled("roof")).with(3, Task::ticked));

        assertAgreeOn(planOf(7, 2, 5, 8, 1, 6).with(2, task -> task.ticked().titled("roof")));
    }

    @Test
    void repeatedAddition_doesNotDoubleTheNotes() {
        Plan added = plan(task(1).noting("moss"));
        ann.write(plan(), added);
        ann.write(plan(), added);

        assertAgreeOn(added);
    }

    record Named(String name, Object extra) {}

    record Names(String heading, @MergeById("name") List<Named> all) {}

    @Test
    void badItems_areRefused_andNothingIsWritten() {
        Named good = new Named("a", 1);
        Names stored = new Names("old", List.of(good, new Named("", 2), new Named("@order", 3)));
        bothHave(stored);
        VersionVector version = dublin.version();
        Named fresh = new Named("b", 1);

        for (List<Named> bad : List.of(
                List.of(fresh, good, new Named("a", 2)),
                List.of(fresh, new Named(null, 1)),
                Arrays.asList(fresh, null),
                List.of(fresh, new Named("a", new Object())))) {
            Names changed = new Names("new", bad);
            assertThrows(IllegalArgumentException.class, () -> ann.write(changed));
            assertThrows(IllegalArgumentException.class, () -> ann.write(stored, changed));
            assertThrows(IllegalArgumentException.class, () -> ann.update(it -> it.write(changed)));
        }
        assertEquals(version, dublin.version());
        assertAgreeOn(stored);
    }

    record OfNoList(@MergeById("id") Set<Task> all) {}

    record OfNoRecords(@MergeById("id") List<String> all) {}

    record OfNoSuchId(@MergeById("key") List<Task> all) {}

    record OfUnfitId(@MergeById("done") List<Task> all) {}

    record Counted(@MergeAs(Kind.COUNTER) int id) {}

    record OfCountedId(@MergeById("id") List<Counted> all) {}

    record OfTwoKinds(@MergeById("id") @MergeAs(Kind.LIST) List<Task> all) {}

    @Test
    void declarationThatDoesNotFit_isRefusedAtItsFirstUse() {
        for (Class<? extends Record> type : List.of(
                OfNoList.class,
                OfNoRecords.class,
                OfNoSuchId.class,
                OfUnfitId.class,
                OfCountedId.class,
                OfTwoKinds.class)) {
            String message = assertThrows(IllegalArgumentException.class, () -> ann.read(type))
                    .getMessage();
            assertTrue(message.startsWith(type.getName() + ".all has to be"), message);
        }
    }

    record ByTitle(@MergeById("title") List<Task> tasks) {}

    @Test
    void anotherIdThanTheStoredOne_isRefused() {
        ann.write(planOf(1));

        assertThrows(IncompatibleTypeException.class, () -> ann.read(ByTitle.class));
    }

    @Test
    void nestingBeyondTheLimit_isRefused_andNothingIsWritten() {
        Task deep = task(0);
        for (int level = 1; level < 7; level++) {
            deep = task(level).withSteps(deep);
        }
        Plan deepest = plan(deep);
        Plan tooDeep = plan(task(9), task(8).withSteps(deep));
        ann.write(deepest);

        assertThrows(IllegalArgumentException.class, () -> ann.write(tooDeep));
        assertAgreeOn(deepest);
    }

    record Undeclared(List<Task> tasks) {}

    @Test
    void policy_declaresAListWithoutAnnotations() {
        ann.updateOrCreate(Policy.of(Undeclared.class).byId("tasks", "id"), it -> new Undeclared(List.of(task(1))));

        assertAgreeOn(planOf(1));
    }

    record OldTask(int id, String title) {}

    record OldPlan(@MergeById("id") List<OldTask> tasks) {}

    @Test
    void olderRecord_keepsTheComponentsThatItLacks() {
        bothHave(plan(task(1).ticked().noting("moss"), task(2), task(3)));
        bob.write(new OldPlan(List.of(new OldTask(2, "task 2"), new OldTask(3, "task 3"), new OldTask(1, "roof"))));

        assertAgreeOn(plan(task(2), task(3), task(1).ticked().noting("moss").titled("roof")));
    }

    @Test
    void singleItems_areChangedById() {
        ann.update(it -> {
            RecordList<Task> tasks = tasks(it);
            planOf(1, 2, 3, 4).tasks().forEach(tasks::add);
            assertTrue(tasks.update(2, Task::ticked));
            assertTrue(tasks.moveBefore(4, 2));
            assertTrue(tasks.moveToEnd(1));
            assertTrue(tasks.remove(3));
            it.at("tasks", "2", "steps").records(Task.class, "id").add(task(9));
        });
        Plan expected = plan(task(4), task(2).ticked().withSteps(task(9)), task(1));
        VersionVector version = dublin.version();

        ann.update(it -> {
            RecordList<Task> tasks = tasks(it);
            assertEquals(Optional.of(task(4)), tasks.find(4));
            assertTrue(tasks.update(4, same -> same));
            assertFalse(tasks.update(3, Task::ticked));
            assertFalse(tasks.moveBefore(3, 1));
            assertFalse(tasks.moveBefore(1, 3));
            assertFalse(tasks.moveToEnd(3));
            assertFalse(tasks.remove(3));
            assertThrows(IllegalArgumentException.class, () -> tasks.add(task(1)));
            assertThrows(IllegalArgumentException.class, () -> tasks.update(1, task -> task(5)));
        });
        assertEquals(version, dublin.version());
        assertAgreeOn(expected);
    }

    @Test
    void transaction_appliesAllOrNothing() {
        bothHave(planOf(1, 2));
        assertThrows(
                ArithmeticException.class,
                () -> dublin.update(tx -> {
                    tx.document("shared").write(planOf(3, 2));
                    throw new ArithmeticException();
                }));
        assertAgreeOn(planOf(1, 2));

        dublin.update(tx -> {
            tx.document("shared").update(it -> tasks(it).remove(1));
            tx.document("archive").write(planOf(1));
            assertEquals(planOf(2), tx.document("shared").read(Plan.class));
        });
        assertAgreeOn(planOf(2));
        assertEquals(planOf(1), madrid.document("archive").read(Plan.class));
    }

    @Test
    void listeners_hearOfFieldsAndItems_butNotOfAnEditThatLostAgainstARemoval() {
        bothHave(planOf(1, 2));
        List<MapChange<FieldPath, Optional<Object>>> atAnn = new ArrayList<>();
        List<MapChange<FieldPath, Optional<Object>>> atBob = new ArrayList<>();
        ann.onChange(change -> atAnn.add(change.change()));
        bob.onChange(change -> atBob.add(change.change()));
        FieldPath item = FieldPath.of(Kind.DOCUMENT, "tasks", "1");
        FieldPath done = FieldPath.of(Kind.REGISTER, "tasks", "1", "done");

        bob.updateOrCreate(Plan.class, it -> it.with(1, Task::ticked));
        ann.write(planOf(2));
        List<MapChange<FieldPath, Optional<Object>>> ofRemoval = List.copyOf(atAnn);
        exchange();

        assertEquals(Set.of(done), atBob.get(0).updated().keySet());
        assertEquals(Map.of(), atBob.get(0).added());
        assertTrue(atBob.get(1).removed().keySet().containsAll(Set.of(item, done)), atBob::toString);
        assertEquals(ofRemoval, atAnn);
        assertTrue(atAnn.get(0).removed().containsKey(item));
    }

    @Test
    void writingBack_undoesOnlyTheOwnChange() {
        Plan before = plan(task(1).noting("moss"), task(2), task(3), task(4));
        Plan after = planOf(3, 4, 2, 5).with(3, Task::ticked);
        bothHave(before);
        ann.write(before, after);
        exchange();
        bob.updateOrCreate(Plan.class, it -> it.with(3, task -> task.titled("roof")));
        exchange();

        ann.write(after, before);

        assertAgreeOn(before.with(3, task -> task.titled("roof")));
    }

    @Test
    void historyOfAField_undoesItsEditAfterTheItemHasMoved() {
        bothHave(planOf(1, 2));
        History history = new History();
        ann.update(it ->
                it.at("tasks", "1", "notes").updateList(notes -> notes.recordIn(history, () -> notes.add("a"))));
        bob.write(planOf(2, 1).with(1, task -> task.noting("b")));
        exchange();

        ann.update(it -> it.at("tasks", "1", "notes").updateList(notes -> notes.undo(history)));

        assertAgreeOn(planOf(2, 1).with(1, task -> task.noting("b")));
    }

    @Test
    void twoRestoresOfAnEarlierVersion_bringBackEachItemOnce() {
        bothHave(planOf(1, 2, 3));
        Replica earlier = Replica.builder("earlier").open();
        dublin.deltasSince(earlier.version()).forEach(earlier::receive);
        bothHave(planOf(3, 4).with(3, Task::ticked));

        restore(dublin, earlier);
        restore(madrid, earlier);
        exchange();

        assertEquals(
                3,
                ann.<Integer>read(it -> it.at("tasks", "@order").movableList().size()));
        assertEquals(
                Set.copyOf(planOf(1, 2, 3).tasks()),
                Set.copyOf(ann.read(Plan.class).tasks()));
    }

    @Test
    void restartAndCompaction_keepTheItems_andTheRemovals() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica first = Replica.builder("stored").storage(storage).open()) {
            first.document("shared").write(plan(task(1).noting("moss"), task(2), task(3)));
            first.deltasSince(madrid.version()).forEach(madrid::receive);
            first.document("shared").write(planOf(3, 2));
            first.compact();
            first.checkpoint();
            first.document("shared").write(planOf(3, 2, 4));
        }
        bob.updateOrCreate(
                Plan.class, it -> it.with(1, task -> task.noting("late")).with(2, Task::ticked));

        try (Replica second = Replica.builder("stored").storage(storage).open()) {
            madrid.deltasSince(second.version()).forEach(second::receive);
            second.document("shared").update(it -> tasks(it).moveBefore(4, 3));
            assertEquals(
                    planOf(4, 3, 2).with(2, Task::ticked),
                    second.document("shared").read(Plan.class));
        }
    }

    record Line(UUID id, String title) {}

    record Lines(@MergeById("id") List<Line> lines) {}

    private static Map<String, Object> json(int id, String title) {
        return Map.of("id", new UUID(0, id).toString(), "title", title);
    }

    private static Line line(int id, String title) {
        return new Line(new UUID(0, id), title);
    }

    @Test
    void plainValue_isAListOfWholeItems_whichCanBeEditedMovedAndRemoved() {
        bothHave(new Lines(List.of(line(1, "a"), line(2, "b"), line(3, "c"), line(4, "d"))));
        ann.write(new Lines(List.of(line(2, "b"), line(3, "c"), line(4, "d"))));
        bob.write(new Lines(List.of(line(1, "late"), line(2, "b"), line(3, "c"), line(4, "d"))));
        exchange();
        assertEquals(Map.of("lines", List.of(json(2, "b"), json(3, "c"), json(4, "d"))), ann.toMap());

        ann.write(Map.of("lines", List.of(json(4, "d"), json(2, "changed"))));
        assertAgreeOn(new Lines(List.of(line(4, "d"), line(2, "changed"))));

        for (List<?> bad : List.of(List.of(json(5, "new")), List.of(json(4, "x"), json(4, "y")), List.of("text"))) {
            Map<String, Object> fields = new HashMap<>(Map.of("lines", bad, "other", 1));
            assertThrows(IllegalArgumentException.class, () -> ann.write(fields));
        }
        assertEquals(Map.of("lines", List.of(json(4, "d"), json(2, "changed"))), ann.toMap());
    }

    @Test
    void plainValue_hasNoItemAfterAnEditHasMetTheDeletionOfTheDocument() {
        bothHave(planOf(1));
        ann.delete();
        bob.update(it -> tasks(it).update(1, Task::ticked));
        exchange();

        assertEquals(Map.of("tasks", List.of()), ann.toMap());
    }

    record House(
            @MergeByKey @MergeById("id") Map<String, List<Task>> rooms,
            @MergeByKey(valuesAs = Kind.TEXT) Map<String, String> texts,
            @MergeByKey(valuesAs = Kind.LIST) Map<String, List<String>> findings) {}

    private static House house(Task task, String text, String... findings) {
        return new House(
                Map.of("roof", List.of(task), "empty", List.of()),
                Map.of("roof", text, "empty", ""),
                Map.of("roof", List.of(findings), "empty", List.of()));
    }

    @Test
    void valuesOfAMap_canBeListsAndTexts() {
        bothHave(house(task(1), "red door", "rust"));
        ann.write(house(task(1).ticked(), "big red door", "moss", "rust"));
        bob.write(house(task(1).titled("tiles"), "red door frame", "rust", "leak"));
        assertAgreeOn(house(task(1).ticked().titled("tiles"), "big red door frame", "moss", "rust", "leak"));

        House empty = new House(Map.of(), Map.of(), Map.of());
        ann.write(empty);
        assertAgreeOn(empty);
    }

    /* A write refuses each item without an id that it looks into. */
    @Test
    void writeOfOneChangedItem_doesNotLookIntoTheOthers() {
        record Item(@Nullable Integer id, String title) {}
        record Many(@MergeById("id") List<Item> items) {}
        List<Item> stored = new ArrayList<>();
        List<Item> given = new ArrayList<>();
        for (int id = 0; id < 200; id++) {
            stored.add(new Item(id, "open"));
            given.add(new Item(id == 100 ? id : null, "open"));
        }
        ann.write(new Many(stored));
        Many before = new Many(List.copyOf(given));
        given.set(100, new Item(100, "done"));

        ann.write(before, new Many(given));

        stored.set(100, new Item(100, "done"));
        assertEquals(new Many(stored), ann.read(Many.class));
        given.set(7, new Item(null, "done"));
        assertThrows(IllegalArgumentException.class, () -> ann.write(before, new Many(given)));
    }
}
