// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.Processes.assertValues;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.crdt4j.jdbc.Database;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's server opens the database that the jars of a release have written, and works on it beside such a server. */
@Tag("slow")
@ParameterizedClass
@MethodSource("releasesAndDatabases")
final class ServerDatabasesTest {
    private static final String PLAN = "plan/2026";
    private static final String NOTES = "notes";

    private final Processes processes = new Processes();

    @Parameter(0)
    ReleasedVersion release;

    @Parameter(1)
    Database kind;

    private String database;

    static Stream<Arguments> releasesAndDatabases() {
        return Processes.releases().stream()
                .flatMap(release -> Stream.of(Database.values()).map(kind -> Arguments.of(release, kind)));
    }

    @BeforeEach
    void createDatabase(@TempDir Path directory) {
        if (kind == Database.POSTGRESQL) {
            assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
            database = PostgresCluster.shared().newSchema();
        } else {
            database = directory.resolve("server.db").toString();
        }
    }

    @AfterEach
    void close() {
        processes.close();
    }

    @Test
    void logSnapshotAndHistory_areReadWithEqualValues() {
        AnySpaces old = processes.of(release).serve("old", database);
        old.fill(PLAN);
        old.label(PLAN, "filled");
        Map<String, String> filled = old.values(PLAN);
        old.change(PLAN, 1, 60);
        old.writeUntilSnapshot(PLAN);
        old.change(PLAN, 2, 30);
        old.label(PLAN, "changed");
        Map<String, String> changed = old.values(PLAN);
        old.change(PLAN, 3, 30);
        old.add("small", "only in the log");
        old.add("deleted", "gone");
        old.delete("deleted");
        old.add("begun again", "gone");
        old.delete("begun again");
        old.add("begun again", "second");
        Map<String, String> latest = old.values(PLAN);
        List<String> history = old.history(PLAN);
        List<String> catalogue = old.catalogue();
        old.close();
        assertNotEquals(filled, changed);
        assertNotEquals(changed, latest);

        AnySpaces today = processes.ofToday().serve("today", database);
        assertEquals(catalogue, today.catalogue());
        assertEquals(history, today.history(PLAN));
        assertValues(latest, today.values(PLAN));
        assertEquals(List.of("only in the log"), today.words("small"));
        assertEquals(List.of(), today.words("deleted"));
        assertEquals(List.of("second"), today.words("begun again"));

        today.change(PLAN, 4, 30);
        today.writeUntilSnapshot(PLAN); // continues the history that the release has begun
        assertValues(filled, today.valuesAt(PLAN, "filled"));
        assertValues(changed, today.valuesAt(PLAN, "changed"));
    }

    @Test
    void serversOfBothVersions_shareASpace() {
        AnySpaces old = processes.of(release).serve("old", database);
        AnySpaces today = processes.ofToday().serve("today", database);
        today.fill(PLAN);
        today.label(PLAN, "filled");
        Map<String, String> filled = today.values(PLAN);
        int seed = 0;
        for (AnySpaces compacting : List.of(old, today)) {
            old.sync(PLAN);
            old.change(PLAN, ++seed, 30);
            today.change(PLAN, ++seed, 30);
            compacting.writeUntilSnapshot(PLAN);
            old.sync(PLAN);
            today.sync(PLAN);
            assertValues(old.values(PLAN), today.values(PLAN));
        }

        AnySpaces restarted = processes.of(release).serve("restarted", database);
        assertValues(today.values(PLAN), restarted.values(PLAN));
        assertValues(filled, restarted.valuesAt(PLAN, "filled"));
        assertEquals(today.history(PLAN), restarted.history(PLAN));
        assertEquals(List.of(), old.losses());
        assertEquals(List.of(), today.losses());
    }

    @Test
    void documentOfEditors_opensAndTakesTheEditsOfAPageThatWasOffline() {
        AnySpaces old = processes.of(release).serve("old", database);
        try (Editor ann = new Editor(1).open(old, NOTES);
                Editor bob = new Editor(2).open(old, NOTES)) {
            ann.edit(YjsWorkload::fill);
            Waiting.untilEqual(ann.content(), bob::content);
            bob.edit(document -> change(document, 1));
            Waiting.untilEqual(bob.content(), ann::content); // the server passes on only what it has stored
            String stored = ann.content();
            Stream.of(ann, bob).forEach(Editor::close);
            old.close();
            ann.edit(document -> change(document, 2));

            AnySpaces today = processes.ofToday().serve("today", database);
            assertEquals(stored, Editor.contentOf(today.document(NOTES)));
            try (Editor cyd = new Editor(3).open(today, NOTES)) {
                assertEquals(stored, cyd.content());
                ann.open(today, NOTES);
                Waiting.until("the offline edits", () -> ann.content().equals(cyd.content()));
                assertNotEquals(stored, cyd.content());
            }
        }
    }

    @Test
    void editorsAtServersOfBothVersions_seeEachOther() {
        try (Editor ann = new Editor(1).open(processes.of(release).serve("old", database), NOTES);
                Editor bob = new Editor(2).open(processes.ofToday().serve("today", database), NOTES)) {
            ann.edit(YjsWorkload::fill);
            Waiting.untilEqual(ann.content(), bob::content);
            bob.edit(document -> change(document, 1));
            Waiting.untilEqual(bob.content(), ann::content);
        }
    }

    private static void change(YDocument document, long seed) {
        Random random = new Random(seed);
        for (int change = 0; change < 40; change++) {
            YjsWorkload.change(document, random);
        }
    }
}
