// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.TablesProgram.DELETED;
import static org.crdt4j.released.TablesProgram.EDITED;
import static org.crdt4j.released.TablesProgram.UNTOUCHED;
import static org.crdt4j.released.TablesProgram.labelOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.released.TablesProgram.Label;
import org.crdt4j.released.TablesProgram.Settings;
import org.crdt4j.released.TablesProgram.Task;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedTree;
import org.crdt4j.tree.TreePlace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the tables, the record and the tree that {@link TablesProgram} wrote with the jars of a release; never change the files. */
@ParameterizedClass
@MethodSource("recordings")
final class StoredTablesTest {

    /** A later version of the application has renamed a component, and no history declares that. */
    interface Later {
        record Label(String text, String shade) {}
    }

    @Parameter(0)
    ReleasedVersion release;

    @Parameter(1)
    String source;

    @TempDir
    Path directory;

    private Replica replica;

    static Stream<Arguments> recordings() {
        return ReleasedVersion.since(ReleasedVersion.V3_0_0).stream()
                .flatMap(release ->
                        Stream.of("journal", "snapshot", "export").map(source -> Arguments.of(release, source)));
    }

    @BeforeEach
    void open() throws IOException {
        Recordings.unzip(release + "-tables.zip", directory);
        replica = TablesProgram.open(storage());
        if (source.equals("export")) {
            assertEquals(List.of(), replica.importFrom(directory.resolve("export")));
        }
    }

    private Path storage() {
        return directory.resolve(source.equals("export") ? "imported" : source);
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void idsOfEachClass_areListedInOrder_andFindTheirRecords() {
        TablesProgram.IDS.forEach((name, ids) -> {
            var labels = TablesProgram.labels(replica, name);
            assertEquals(ids, labels.ids(), name);
            ids.forEach(
                    id -> assertEquals(Optional.of(labelOf(id)), labels.at(id).find(), name));
        });
    }

    @Test
    void concurrentEdits_areMerged_andTheDeletedRecordIsAbsent() {
        var tasks = TablesProgram.tasks(replica);

        assertEquals(
                Map.of(
                        EDITED, new Task(EDITED, "New roof", 7, Set.of("urgent")),
                        UNTOUCHED, new Task(UNTOUCHED, "Roof", 1, Set.of("new"))),
                tasks.snapshot());
        assertEquals(Optional.empty(), tasks.at(DELETED).find());
        assertFalse(tasks.at(DELETED).update(task -> task));
    }

    @Test
    void changesOfStoredRecords_surviveARestart() {
        Task changed = new Task(EDITED, "Done", 8, Set.of());
        assertTrue(TablesProgram.tasks(replica).at(EDITED).update(_ -> changed));
        TablesProgram.tasks(replica).at(UNTOUCHED).delete();
        replica.checkpoint();
        replica.close();

        replica = TablesProgram.open(storage());

        assertEquals(Map.of(EDITED, changed), TablesProgram.tasks(replica).snapshot());
    }

    @Test
    void tree_hasItsOrderAndItsRecords_andRestoresARemovedNode() {
        ReplicatedTree<String, Label> folders = TablesProgram.folders(replica);
        assertEquals(List.of("home", "work"), folders.tops());
        assertEquals(List.of("bills"), folders.children("home"));
        assertEquals(List.of(), folders.children("work"));
        assertEquals(Optional.of(labelOf("bills")), folders.find("bills"));

        folders.restore("old");
        folders.move("bills", TreePlace.before("old"));

        assertEquals(List.of("bills", "old"), folders.children("work"));
        assertEquals(List.of("older"), folders.children("old"));
        assertEquals(Optional.of(labelOf("older")), folders.find("older"));
    }

    @Test
    void storedNamesOfComponents_revealAnUndeclaredRename() {
        var renamed = replica.table("int", Integer.class, Later.Label.class);

        assertThrows(IncompatibleTypeException.class, () -> renamed.at(9).find());
    }

    /* The set is empty, so the document has no field that would show its kind. */
    @Test
    void storedKindsOfComponents_refuseAChangeByPathWithAnotherKind() {
        var settings = replica.document("settings");

        assertThrows(
                IncompatibleTypeException.class,
                () -> settings.update(stored -> stored.at("countries").increment(1)));

        assertEquals(
                Optional.of(new Settings("EUR", Set.of())),
                replica.record("settings", Settings.class).find());
    }
}
