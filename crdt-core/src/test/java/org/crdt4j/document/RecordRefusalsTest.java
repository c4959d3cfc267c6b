// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.junit.jupiter.api.Test;

/** The exception of a read or a write of a record says where the fault is, and its remedy works. */
final class RecordRefusalsTest extends TwoWriters {

    record Step(String id, int minutes) {}

    record Task(
            int rank,
            Set<Integer> tags,
            @MergeAs(Kind.COUNTER) int votes,
            @MergeByKey Map<Integer, Integer> rates,
            @MergeById("id") List<Step> steps) {}

    private static final Task FIRST = new Task(1, Set.of(), 0, Map.of(), List.of(new Step("s", 5)));

    private final ReplicatedTable<Integer, Task> tasks = dublin.table("task", Integer.class, Task.class);

    private static void assertHas(Throwable failure, String... words) {
        String message = String.valueOf(failure.getMessage());
        assertTrue(Stream.of(words).allMatch(message::contains), message);
    }

    private void assertNamedAndRepaired(String component, Consumer<Document> damage, Consumer<Document> repair) {
        ReplicatedRecord<Task> task = tasks.at(47);
        task.create(FIRST);
        exchange();
        madrid.document("task/47").update(damage);
        exchange();

        assertHas(assertThrows(RuntimeException.class, task::find), "task/47", component, "by its path");
        assertHas(assertThrows(RuntimeException.class, tasks::snapshot), "task/47", component);
        assertHas(assertThrows(RuntimeException.class, () -> task.update(it -> it)), "task/47", component);

        task.document().update(repair);
        assertEquals(Map.of(47, FIRST), tasks.snapshot());
    }

    @Test
    void failedRead_namesItsRecordAndComponent_andAPathRepairsIt() {
        assertNamedAndRepaired(
                "Task.rank",
                it -> it.at("rank").assign("2"),
                it -> it.at("rank").assign(1));
        assertNamedAndRepaired(
                "Task.rank",
                it -> it.at("rank").assign(1L << 40),
                it -> it.at("rank").assign(1));
        assertNamedAndRepaired(
                "Task.votes",
                it -> it.at("votes").increment(1L << 40),
                it -> it.at("votes").remove());
        assertNamedAndRepaired(
                "Task.tags", it -> it.at("tags").add("red"), it -> it.at("tags").remove("red"));
        assertNamedAndRepaired(
                "rates",
                it -> it.at("rates", "eur").assign(1),
                it -> it.at("rates", "eur").remove());
        assertNamedAndRepaired(
                "Task.rates",
                it -> it.at("rates", "1").assign("high"),
                it -> it.at("rates", "1").remove());
        assertNamedAndRepaired(
                "Step.minutes",
                it -> it.at("steps", "s", "minutes").assign("five"),
                it -> it.at("steps", "s", "minutes").assign(5));
    }

    @Test
    void unregisteredRecord_isToldOfATableBeforeARegistration() {
        List<Consumer<Object>> writes = List.of(
                value -> dublin.map("map").put("key", value),
                value -> dublin.register("register").assign(List.of(value)),
                value -> dublin.set("set").add(value),
                value -> dublin.list("list").add(value));
        for (Consumer<Object> write : writes) {
            for (Object value : List.of(FIRST, new Step("s", 5))) {
                String message = assertThrows(IllegalArgumentException.class, () -> write.accept(value))
                        .getMessage();
                int table = message.indexOf("replica.table(");
                assertTrue(table >= 0 && table < message.indexOf("register("), message);
            }
        }
    }

    record Comment(int id, @MergeById("id") List<Comment> replies) {}

    @Test
    void treeThatIsTooDeep_isToldToStoreParents() {
        Comment thread = new Comment(0, List.of());
        for (int level = 1; level <= 8; level++) {
            thread = new Comment(level, List.of(thread));
        }
        Comment deep = thread;

        assertHas(assertThrows(IllegalArgumentException.class, () -> ann.write(deep)), "the ID of its parent");
    }

    record Route(@MergeAs(Kind.REGISTER) SequencedCollection<String> stops) {}

    @Test
    void linkedSetInASequencedCollection_isRefused_andAListIsNot() {
        Route ofSet = new Route(new LinkedHashSet<>(List.of("b", "a")));

        assertHas(assertThrows(IllegalArgumentException.class, () -> ann.write(ofSet)), "Route.stops", "List");

        ann.write(new Route(List.of("b", "a")));
        assertAgreeOn(new Route(List.of("b", "a")));
    }
}
