// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.examples.console.SqlDatabase;
import org.crdt4j.examples.serve.ImportCommand;
import org.crdt4j.examples.serve.ServeCommand;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.server.YImport;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MovingInTest {

    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);
    private final YDocument source = new YDocument(1);

    private byte[] type(String text) {
        byte[] before = source.stateVector();
        source.text("t").insert(source.text("t").length(), text);
        return source.updateSince(before);
    }

    private static Map<String, String> texts(Spaces spaces) {
        Map<String, String> texts = new TreeMap<>();
        for (String name : spaces.list("", "", 1_000)) {
            texts.put(
                    name,
                    ReplicatedYDocument.of(spaces.space(name), "document")
                            .read(page -> page.text("t").value()));
        }
        return texts;
    }

    private static void insert(Connection connection, String name, byte @Nullable [] data) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO documents VALUES (?, ?)")) {
            insert.setString(1, name);
            insert.setBytes(2, data);
            insert.execute();
        }
    }

    private int importing(String... options) {
        printed.reset();
        List<String> arguments = new ArrayList<>(List.of("editors"));
        arguments.addAll(List.of(options));
        return ImportCommand.run(arguments, out, out);
    }

    private void assertPrinted(String part) {
        assertTrue(printed.toString(UTF_8).contains(part), printed.toString(UTF_8));
    }

    @Test
    void documentThatHasGotFirstContent_isNotDoubled_butTakesItsOwnLaterCopy() throws Exception {
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open()) {
            spaces.space("doc/notes")
                    .initialize(tx -> ReplicatedYDocument.of(tx, "document")
                            .update(page -> page.text("t").insert(0, "Agenda")));
            ReplicatedYDocument notes = ReplicatedYDocument.of(spaces.space("doc/notes"), "document");
            YDocument later = new YDocument(2);
            later.apply(notes.read(YDocument::encode));
            later.text("t").insert(6, "!");

            Files.write(folder.resolve("notes"), type("Agenda"));
            Map<String, String> refused =
                    YImport.into(spaces).fromFolder(folder).refused();
            assertTrue(refused.getOrDefault("notes", "").contains("first content"), refused.toString());
            assertEquals("Agenda", notes.read(page -> page.text("t").value()));

            Files.write(folder.resolve("notes"), later.encode());
            assertEquals(1, YImport.into(spaces).fromFolder(folder).imported());
            assertEquals("Agenda!", notes.read(page -> page.text("t").value()));

            spaces.space("doc/notes").delete();
            Files.write(folder.resolve("notes"), source.encode());
            forgetDeletions(spaces, "notes");
            assertEquals(1, YImport.into(spaces).fromFolder(folder).imported());
            assertEquals(Map.of("doc/notes", "Agenda"), texts(spaces));
        }
    }

    private static void forgetDeletions(Spaces spaces, String name) {
        try (YEditors editors =
                YEditors.builder(spaces).access(request -> YGrant.none()).build()) {
            editors.forgetDeletions(name);
        }
    }

    @Test
    void secondImport_skipsAndListsWhatWasDeletedHere_untilThatIsForgotten() throws Exception {
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open()) {
            byte[] agenda = type("Agenda");
            for (String name : List.of("kept", "object", "space", "transaction")) {
                Files.write(folder.resolve(name), agenda);
            }
            assertEquals(4, YImport.into(spaces).fromFolder(folder).imported());
            ReplicatedYDocument.of(spaces.space("doc/object"), "document").delete();
            spaces.space("doc/space").delete();
            spaces.space("doc/transaction")
                    .update(tx -> ReplicatedYDocument.of(tx, "document").delete());

            YImport.Report report = YImport.into(spaces).fromFolder(folder);

            assertEquals(Set.of("object", "space", "transaction"), report.deleted());
            assertEquals(
                    "0 imported, 1 unchanged, 0 refused; skipped because they were deleted here: [object, space, transaction]",
                    report.toString());
            for (String name : report.deleted()) {
                ReplicatedYDocument document = ReplicatedYDocument.of(spaces.space("doc/" + name), "document");
                assertEquals("", document.read(page -> page.text("t").value()));
                forgetDeletions(spaces, name);
            }
            assertEquals(3, YImport.into(spaces).fromFolder(folder).imported());
        }
    }

    @Test
    void documentThatHasGotFirstContentAfterItsDeletion_isNotDoubled() throws Exception {
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open();
                YEditors editors = YEditors.builder(spaces)
                        .access(request -> YGrant.write("ann"))
                        .firstContent((name, draft) -> draft.text("t").insert(0, "Agenda"))
                        .build()) {
            ReplicatedYDocument notes = ReplicatedYDocument.of(spaces.space("doc/notes"), "document");
            notes.update(page -> page.text("t").insert(0, "Old"));
            notes.delete();
            editors.document("notes").update(page -> page.text("t").insert(6, "!"));
            editors.forgetDeletions("notes");

            Files.write(folder.resolve("notes"), type("Agenda"));
            Map<String, String> refused =
                    YImport.into(spaces).fromFolder(folder).refused();

            assertTrue(refused.getOrDefault("notes", "").contains("first content"), refused.toString());
            assertEquals("Agenda!", notes.read(page -> page.text("t").value()));
        }
    }

    private void importsTable(String from, String binary, String into) throws Exception {
        try (Connection old = DriverManager.getConnection(from);
                Statement statement = old.createStatement()) {
            statement.execute("CREATE TABLE documents (name varchar(255), data " + binary + ")");
            insert(old, "team/notes", type("one"));
            insert(old, "cut", Arrays.copyOf(source.encode(), 6));
            insert(old, "null", null);
            insert(old, "two\nlines", source.encode());
            assertEquals(1, importing("--from", from, "--jdbc", into));
            assertPrinted("1 imported, 0 unchanged, 3 refused");
            assertPrinted("refused 'cut': its data is no Yjs update");
            assertEquals(4, printed.toString(UTF_8).lines().count());

            statement.execute("DELETE FROM documents WHERE name <> 'team/notes'");
            assertEquals(0, importing("--from", from, "--jdbc", into));
            assertPrinted("0 imported, 1 unchanged, 0 refused");
            insert(old, "team/notes", type(" two"));
            assertEquals(0, importing("--from", from, "--jdbc", into));
            assertEquals(1, importing("--from", from, "--jdbc", into, "--table", "documents\" --"));
            assertPrinted("cannot use");
        }
        try (SqlDatabase database = SqlDatabase.at(into);
                Spaces spaces = Spaces.builder("test")
                        .store(database.store())
                        .type(ReplicatedYDocument.type())
                        .open()) {
            assertEquals(Map.of("doc/team/notes", "one two"), texts(spaces));
        }
    }

    private String file(String name) {
        return SqlDatabase.SQLITE + folder.resolve(name);
    }

    @Test
    void tableOfSqlite() throws Exception {
        importsTable(file("db.sqlite"), "blob", file("editors.db"));
    }

    @Test
    @Tag("slow")
    void tableOfPostgres() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        importsTable(url, "bytea", url);
    }

    private void write(String name, byte[] data) throws Exception {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.write(folder.resolve(name), data);
    }

    @Test
    void folder_isImportedByWholeDocuments_andAgainKeepsLaterEdits() throws Exception {
        byte[] first = type("a");
        byte[] second = type("b");
        byte[] third = type("c");
        write("team%2Fc++ notes", source.encode());
        write("parts/1", third);
        write("parts/2", first);
        write("parts/3", second);
        write("gap/1", first);
        write("gap/3", third);
        write("late", third);
        write("damaged/1", first);
        write("damaged/2", "text".getBytes(UTF_8));
        write("second version", source.encodeV2());
        write("%FF", first);
        write(".hidden", new byte[1]);
        try (Spaces spaces = Spaces.builder("test").store(new MemoryStore()).open()) {
            YImport.Report report = YImport.into(spaces).fromFolder(folder); // or fromTable(connection, "documents")
            Map<String, String> reasonsByName = report.refused();
            assertEquals(Set.of("gap", "late", "damaged", "second version", "%FF"), reasonsByName.keySet());
            assertEquals(2, report.imported());
            assertEquals(Map.of("doc/parts", "abc", "doc/team/c++ notes", "abc"), texts(spaces));

            ReplicatedYDocument.of(spaces.space("doc/parts"), "document")
                    .update(page -> page.text("t").delete(0, 1));
            assertEquals(
                    "0 imported, 2 unchanged, 5 refused",
                    YImport.into(spaces).fromFolder(folder).toString());
            assertEquals("bc", texts(spaces).get("doc/parts"));
            assertEquals(
                    2,
                    YImport.into(spaces).withPrefix("old/").fromFolder(folder).imported());
            assertEquals("abc", texts(spaces).get("old/parts"));
        }
    }

    @Test
    void deletedContent_isKeptOnRequest() throws Exception {
        byte[] typed = type("withdrawn");
        source.text("t").delete(0, 9);
        write("parts/1", typed);
        write("parts/2", source.updateSince(source.stateVector()));
        // as with gc: false; the items end before their empty list of deletes, which is replaced
        byte[] deletes = source.updateSince(source.stateVector());
        byte[] whole = Arrays.copyOf(typed, typed.length + deletes.length - 2);
        System.arraycopy(deletes, 1, whole, typed.length - 1, deletes.length - 1);
        write("whole", whole);
        try (Spaces spaces = Spaces.builder("test").store(new MemoryStore()).open()) {
            YImport keeping = YImport.into(spaces).keepingDeleted();
            assertEquals(2, keeping.fromFolder(folder).imported());
            assertEquals(2, keeping.fromFolder(folder).unchanged());
            assertEquals(
                    2,
                    YImport.into(spaces).withPrefix("plain/").fromFolder(folder).imported());
            for (String name : List.of("doc/parts", "doc/whole", "plain/parts", "plain/whole")) {
                byte[] stored =
                        ReplicatedYDocument.of(spaces.space(name), "document").read(YDocument::encode);
                assertEquals(name.startsWith("doc/"), new String(stored, UTF_8).contains("withdrawn"), name);
                assertEquals("", texts(spaces).get(name));
            }
        }
    }

    @Test
    void missingSource_isNotCreated() {
        assertEquals(1, importing("--from", file("typo.sqlite"), "--jdbc", file("editors.db")));
        assertFalse(Files.exists(folder.resolve("typo.sqlite")));
        assertEquals(2, importing("--from", folder.resolve("typo").toString(), "--jdbc", file("editors.db")));
    }

    private int serve(String option, String value) {
        return ServeCommand.run(List.of("editors", "--jdbc", file("editors.db"), option, value), out, out);
    }

    @Test
    void serve_refusesBadOptions_beforeItCreatesAnything() {
        assertEquals(2, serve("--host", "0.0.0.0"));
        assertPrinted("say who may with --access");
        assertEquals(2, serve("--access", "no url"));
        assertEquals(2, serve("--origins", "no origin"));
        assertFalse(Files.exists(folder.resolve("editors.db")));
    }

    @Test
    void serve_onAPortThatIsTaken_fails() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertEquals(1, serve("--port", String.valueOf(taken.getLocalPort())));
            assertPrinted("--port");
        }
    }
}
