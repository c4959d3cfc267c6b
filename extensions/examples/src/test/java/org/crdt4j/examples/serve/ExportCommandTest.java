// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An export that is imported again gives the same bytes under the same names. */
@Tag("slow")
final class ExportCommandTest {

    private static final List<String> NAMES = List.of(
            "notes", "team/c++ nötes", "..", "../up", ".hidden", "100% *?", "%41", "nul", "Com1.v2.txt", "null");

    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    private Spaces open(String file) {
        return Spaces.builder("test")
                .store(JdbcStore.file(folder.resolve(file)))
                .type(ReplicatedYDocument.type())
                .open();
    }

    private static ReplicatedYDocument write(Spaces spaces, String space) {
        ReplicatedYDocument document = ReplicatedYDocument.of(spaces.space(space), "document");
        document.update(page -> page.text("t").insert(0, space));
        return document;
    }

    @BeforeEach
    void writeDocuments() {
        try (Spaces spaces = open("editors.db")) {
            NAMES.forEach(name -> write(spaces, "doc/" + name));
            write(spaces, "doc/deleted").delete();
            write(spaces, "user/ann");
        }
    }

    private Map<String, String> documentsIn(String file) {
        Map<String, String> documents = new TreeMap<>();
        try (Spaces spaces = open(file)) {
            for (String space : spaces.list("doc/", "", 100)) {
                byte[] update =
                        ReplicatedYDocument.of(spaces.space(space), "document").read(YDocument::encode);
                documents.put(space, HexFormat.of().formatHex(update));
            }
        }
        return documents;
    }

    private String url(String file) {
        return "jdbc:sqlite:" + folder.resolve(file);
    }

    private int export(String file, String to) {
        printed.reset();
        return ExportCommand.run(List.of("editors", "--jdbc", url(file), "--to", to), out, out);
    }

    private void assertPrinted(String part) {
        assertTrue(printed.toString(UTF_8).contains(part), printed.toString(UTF_8));
    }

    private void checkRoundTrip(String place) {
        assertEquals(0, export("editors.db", place));
        assertPrinted(NAMES.size() + " exported, 0 refused");
        assertEquals(1, export("editors.db", place), "an earlier export is not overwritten");

        assertEquals(0, ImportCommand.run(List.of("editors", "--jdbc", url("copy.db"), "--from", place), out, out));
        Map<String, String> expected = documentsIn("editors.db");
        expected.remove("doc/deleted");
        assertEquals(expected, documentsIn("copy.db"));
    }

    @Test
    void folder() {
        checkRoundTrip(folder.resolve("export").toString());
    }

    @Test
    void namesThatWindowsReserves_areEncodedOnEverySystem() {
        Path export = folder.resolve("export");
        assertEquals(0, export("editors.db", export.toString()));
        for (String file : List.of("%6Eul", "%43om1.v2.txt", "null")) {
            assertTrue(Files.isRegularFile(export.resolve(file)), file);
        }
    }

    @Test
    void tableOfSqlite() {
        checkRoundTrip(url("hocuspocus.sqlite"));
    }

    @Test
    @Tag("long")
    void tableOfPostgres() {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        checkRoundTrip(PostgresCluster.shared().newSchema());
    }

    @Test
    void nameThatIsTooLongForAFile_isRefusedAlone() {
        try (Spaces spaces = open("editors.db")) {
            write(spaces, "doc/" + "ö".repeat(100));
        }
        assertEquals(1, export("editors.db", folder.resolve("export").toString()));
        assertPrinted(NAMES.size() + " exported, 1 refused");
    }

    @Test
    void missingSourceOrTheSameFile_isRefused() {
        assertEquals(2, export("typo.db", folder.resolve("export").toString()));
        assertFalse(Files.exists(folder.resolve("typo.db")));
        assertEquals(2, export("editors.db", url("editors.db")));
    }
}
