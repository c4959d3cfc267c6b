// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.large.Data.Task;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.tree.TreePlace;

/** Reads and writes of a typed table and a tree with 10,000 records. The floors are maps of immutable records. */
public final class TableJobs {

    private static final int ROWS = 10_000;

    private TableJobs() {}

    private static String row(int turn) {
        return Data.key(turn, ROWS);
    }

    /** A job on a filled table. */
    public abstract static class OnTable extends Job {

        abstract IntFunction<?> step(ReplicatedTable<String, Task> table);

        abstract IntFunction<?> step(Map<String, Task> plain);

        @Override
        Work ours() {
            var table = replica.table("tasks", String.class, Task.class);
            IntStream.range(0, ROWS).forEach(number -> table.at(row(number)).create(Data.task(number)));
            return new Work(step(table), table::snapshot);
        }

        @Override
        Work floor() {
            var plain = new ConcurrentHashMap<String, Task>();
            IntStream.range(0, ROWS).forEach(number -> plain.put(row(number), Data.task(number)));
            return new Work(step(plain), () -> plain);
        }
    }

    /** Finds a record by its ID. */
    public static class Find extends OnTable {

        @Override
        IntFunction<?> step(ReplicatedTable<String, Task> table) {
            return turn -> table.at(row(turn)).find().orElseThrow();
        }

        @Override
        IntFunction<?> step(Map<String, Task> plain) {
            return turn -> plain.get(row(turn));
        }
    }

    /** Changes one field of a record. */
    public static class Change extends OnTable {

        @Override
        IntFunction<?> step(ReplicatedTable<String, Task> table) {
            return turn -> table.at(row(turn)).update(Task::toggled);
        }

        @Override
        IntFunction<?> step(Map<String, Task> plain) {
            return turn -> plain.computeIfPresent(row(turn), (_, task) -> task.toggled());
        }
    }

    /** Changes one field of a record, while the table has a listener. */
    public static class Reported extends Change {

        Object lastChange;

        @Override
        IntFunction<?> step(ReplicatedTable<String, Task> table) {
            table.onChange((_, change) -> lastChange = change);
            return super.step(table);
        }
    }

    /** Deletes a record, and creates it again. */
    public static class Replace extends OnTable {

        @Override
        IntFunction<?> step(ReplicatedTable<String, Task> table) {
            return turn -> {
                table.at(row(turn)).delete();
                return table.at(row(turn)).create(Data.task(ROWS + turn));
            };
        }

        @Override
        IntFunction<?> step(Map<String, Task> plain) {
            return turn -> {
                plain.remove(row(turn));
                return plain.put(row(turn), Data.task(ROWS + turn));
            };
        }
    }

    /** Reads all records. */
    public static class Snapshot extends OnTable {

        @Override
        IntFunction<?> step(ReplicatedTable<String, Task> table) {
            return _ -> table.snapshot();
        }

        @Override
        IntFunction<?> step(Map<String, Task> plain) {
            return _ -> new HashMap<>(plain);
        }
    }

    /** Moves a record of a tree under another parent, and lists the children there. Each parent has about ten. */
    public static class MoveNode extends Job {

        private static final int PARENTS = 997;

        private static String parent(int turn) {
            return row(turn % PARENTS);
        }

        private static String child(int turn) {
            return row(PARENTS + Data.index(turn, ROWS - PARENTS));
        }

        private static Work work(BiConsumer<String, String> move, Function<String, List<String>> children) {
            return new Work(
                    turn -> {
                        move.accept(child(turn), parent(turn));
                        return children.apply(parent(turn));
                    },
                    () -> IntStream.range(0, PARENTS)
                            .mapToObj(turn -> children.apply(parent(turn)))
                            .toList());
        }

        @Override
        Work ours() {
            var tree = replica.tree("plan", replica.table("tasks", String.class, Task.class));
            for (int number = 0; number < ROWS; number++) {
                tree.add(
                        row(number),
                        Data.task(number),
                        number < PARENTS ? TreePlace.top() : TreePlace.under(parent(number)));
            }
            return work((id, parent) -> tree.move(id, TreePlace.under(parent)), tree::children);
        }

        @Override
        Work floor() {
            var parents = new HashMap<String, String>();
            var children = new HashMap<String, List<String>>();
            BiConsumer<String, String> move = (id, parent) -> {
                String previous = parents.put(id, parent);
                if (previous != null) {
                    children.get(previous).remove(id);
                }
                children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(id);
            };
            IntStream.range(PARENTS, ROWS).forEach(number -> move.accept(row(number), parent(number)));
            return work(move, parent -> List.copyOf(children.get(parent)));
        }
    }
}
