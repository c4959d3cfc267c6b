// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.DeletionsProgram.ANN;
import static org.crdt4j.released.DeletionsProgram.BOB;
import static org.crdt4j.released.DeletionsProgram.CYD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Opens the files that {@link DeletionsProgram} wrote with the jars of a release; never change them. If this test fails, a browser can bring
 * a deleted document back after an upgrade.
 */
@Tag("slow")
final class StoredDeletionsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(from = "V1_3_0")
    void recordsInAReplica_refuseTheOldCopies(ReleasedVersion release) throws IOException {
        Recordings.unzip(release + "-deletions.zip", directory);
        try (Replica replica = DeletionsProgram.openReplica(directory);
                YServer server = YServer.builder(replica).start()) {
            assertEquals(
                    Set.of("yjs-deleted/1/doc/deleted", "yjs-deleted/1/doc/reused"),
                    replica.names("yjs-deleted/").collect(Collectors.toSet()));
            assertOnlyOldCopiesAreRefused(server);
        }
    }

    @ParameterizedTest
    @EnumSource(from = "V1_3_0")
    void recordsInSqlite_refuseTheOldCopies(ReleasedVersion release) throws IOException {
        Recordings.unzip(release + "-deletions.zip", directory);
        try (Spaces spaces = DeletionsProgram.openSpaces(directory);
                YServer server = YServer.builder(spaces).start()) {
            assertOnlyOldCopiesAreRefused(server);
            assertRefused(server, "space", ANN, "");
        }
    }

    @ParameterizedTest
    @EnumSource(from = "V1_4_0")
    void recordsInPostgres_refuseTheOldCopies(ReleasedVersion release) throws IOException {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        Recordings.unzip(release + "-deletions.zip", directory);
        String url = PostgresCluster.shared().newSchema();
        PostgresCluster.execute(url, Files.readString(directory.resolve("tables.sql")));
        try (Spaces spaces = DeletionsProgram.openPostgres(url);
                YServer server = YServer.builder(spaces).start()) {
            assertOnlyOldCopiesAreRefused(server);
            assertRefused(server, "space", ANN, "");
        }
    }

    private static void assertOnlyOldCopiesAreRefused(YServer server) {
        assertRefused(server, "deleted", ANN, "");
        assertRefused(server, "deleted", BOB, "");
        assertRefused(server, "reused", ANN, "by Cyd");
        assertRefused(server, "reused", BOB, "by Cyd");
        assertTrue(LocalCopies.isAdmitted(server.port(), "reused", CYD, true), "the copy of the present document");

        // Without the record, the server would refuse a page that has written before it connects.
        assertTrue(LocalCopies.isAdmitted(server.port(), "deleted", CYD, true), "a copy with only new content");
        Waiting.untilEqual("by Cyd", () -> text(server, "deleted"));
        assertRefused(server, "deleted", ANN, "by Cyd");

        server.editors().forgetDeletions("reused");
        assertTrue(LocalCopies.isAdmitted(server.port(), "reused", ANN, false), "an old copy without the record");
    }

    /* Only the record tells the server about a copy that the page reads after it has connected. */
    private static void assertRefused(YServer server, String name, YDocument copy, String text) {
        assertFalse(LocalCopies.isAdmitted(server.port(), name, copy, true), name + ", read before connecting");
        assertFalse(LocalCopies.isAdmitted(server.port(), name, copy, false), name + ", read after connecting");
        assertEquals(text, text(server, name));
    }

    private static String text(YServer server, String name) {
        return server.document(name).read(document -> document.text("notes").value());
    }
}
