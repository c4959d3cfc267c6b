// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedTree;
import org.crdt4j.tree.TreePlace;

/**
 * Writes each {@code VERSION-tables.zip}, which has an export and two storages with the same tables, single record and tree. One storage has
 * them in its journal, and the other in its snapshot. The classes and constants describe recorded data, so never change them.
 */
final class TablesProgram {

    record TaskId(UUID value) {}

    record Task(
            TaskId id, String title, @MergeAs(Kind.COUNTER) int votes, Set<String> tags) {}

    record Label(String text, String color) {}

    record Settings(String currency, Set<String> countries) {}

    static final TaskId EDITED = new TaskId(new UUID(0, 1));
    static final TaskId DELETED = new TaskId(new UUID(0, 2));
    static final TaskId UNTOUCHED = new TaskId(new UUID(0, 3));

    /** The IDs of each class that a table takes, in their order, by the name of the table. */
    static final Map<String, List<?>> IDS = Map.of(
            "uuid", List.of(new UUID(1, 2), new UUID(3, -4)),
            "string", List.of("A b", "a", "\u00e9%"),
            "int", List.of(-10, -9, 0, 9, 10),
            "long", List.of(Long.MIN_VALUE, 2L, Long.MAX_VALUE),
            "instant", List.of(Instant.ofEpochSecond(-1), Instant.EPOCH, Instant.ofEpochSecond(0, 1)),
            "duration", List.of(Duration.ofNanos(-1), Duration.ofSeconds(9), Duration.ofHours(10)),
            "date", List.of(LocalDate.of(1969, 12, 31), LocalDate.of(2024, 2, 29)));

    private TablesProgram() {}

    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        try (Replica replica = open(folder.resolve("snapshot"))) {
            write(replica);
            replica.checkpoint();
            replica.exportTo(folder.resolve("export"));
        }
        write(open(folder.resolve("journal")));
        Runtime.getRuntime().halt(0);
    }

    static Replica open(Path storage) {
        return builder("board").storage(DurableStorage.open(storage)).open();
    }

    private static ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .time(() -> Instant.parse("2020-01-01T00:00:00Z"))
                .ticker(() -> 0);
    }

    static ReplicatedTable<TaskId, Task> tasks(Replica replica) {
        return replica.table("task", TaskId.class, Task.class);
    }

    static ReplicatedTree<String, Label> folders(Replica replica) {
        return replica.tree("folders", replica.table("folder", String.class, Label.class));
    }

    /** Returns the table for one entry of {@link #IDS}. */
    @SuppressWarnings("unchecked") // all its IDs have that class
    static ReplicatedTable<Object, Label> labels(Replica replica, String name) {
        return replica.table(name, (Class<Object>) IDS.get(name).getFirst().getClass(), Label.class);
    }

    static Label labelOf(Object id) {
        return new Label(id.toString(), "red");
    }

    private static void write(Replica replica) {
        IDS.forEach(
                (name, ids) -> ids.forEach(id -> labels(replica, name).at(id).create(labelOf(id))));
        replica.record("settings", Settings.class).create(new Settings("EUR", Set.of()));
        for (TaskId id : List.of(EDITED, DELETED, UNTOUCHED)) {
            tasks(replica).at(id).create(new Task(id, "Roof", 1, Set.of("new")));
        }
        ReplicatedTree<String, Label> folders = folders(replica);
        folders.add("work", labelOf("work"), TreePlace.top());
        folders.add("home", labelOf("home"), TreePlace.before("work"));
        folders.add("bills", labelOf("bills"), TreePlace.under("work"));
        folders.add("old", labelOf("old"), TreePlace.after("bills"));
        folders.add("older", labelOf("older"), TreePlace.under("old"));
        try (Replica peer = builder("peer").open()) {
            folders(peer).tops(); // this makes the type known
            send(replica, peer);
            changeConcurrently(replica, peer);
            send(peer, replica);
        }
    }

    private static void changeConcurrently(Replica replica, Replica peer) {
        tasks(replica).at(EDITED).update(task -> new Task(EDITED, "New roof", 3, task.tags()));
        tasks(peer).at(EDITED).update(task -> new Task(EDITED, task.title(), 5, Set.of("urgent")));
        tasks(replica).at(DELETED).update(task -> new Task(DELETED, "Late edit", 2, task.tags()));
        tasks(peer).at(DELETED).delete();
        folders(replica).remove("old");
        folders(peer).move("bills", TreePlace.under("home"));
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }
}
