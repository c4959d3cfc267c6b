// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.testing.Jvm;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** A server with a heap of 48 MB deletes the space of a document that it could not load. */
@Tag("long")
@Timeout(600)
final class LargeDeletionTest {

    private static final String SPACE = "doc/board";

    @TempDir
    Path folder;

    static final class Deleting {
        public static void main(String[] arguments) {
            try (Spaces spaces = open(arguments[0]);
                    YServer server = YServer.builder(spaces).start()) {
                spaces.space(SPACE).delete();
                assertEquals(0, server.editors().sessions("board"));
            }
        }
    }

    private static Spaces open(String database) {
        PGSimpleDataSource postgres = new PGSimpleDataSource();
        boolean isPostgres = database.startsWith("jdbc:");
        if (isPostgres) {
            postgres.setUrl(database);
        }
        return Spaces.builder("editors")
                .store(isPostgres ? JdbcStore.of(postgres).createSchema() : JdbcStore.file(Path.of(database)))
                .type(ReplicatedYDocument.type())
                .open();
    }

    private static void store(String database, int changes, Consumer<YDocument> edit) {
        try (Spaces spaces = open(database)) {
            for (int change = 0; change < changes; change++) {
                ReplicatedYDocument.of(spaces.space(SPACE), "document").update(edit);
            }
        }
    }

    private static void assertDeleted(String database, int records, String... options) throws Exception {
        Process server = Jvm.of(Deleting.class)
                .options("-Xmx48m", "-XX:+UseG1GC")
                .options(options)
                .process(database)
                .start();
        try {
            assertEquals(0, server.waitFor());
        } finally {
            server.destroyForcibly();
        }
        try (Spaces spaces = open(database)) {
            assertEquals(List.of(), spaces.list("doc/", "", 10));
            assertEquals(
                    records,
                    spaces.store().marks("$crdt4j", "yjs-deleted/", "", 10).size());
        }
    }

    @Test
    void documentWhoseItemsExceedTheHeap_leavesARecord_andTheHeapIsNeverFull() throws Exception {
        String file = folder.resolve("documents.db").toString();
        store(file, 1, document -> {
            for (int note = 0; note < 120_000; note++) {
                document.map("notes").putMap("n" + note).put("row", note);
            }
        });

        assertDeleted(file, 1, "-XX:+ExitOnOutOfMemoryError");
    }

    @Test
    void documentWhoseStoredBytesExceedTheHeap_isDeletedWithoutARecord_inSqlite() throws Exception {
        deletePictures(folder.resolve("documents.db").toString());
    }

    @Test
    void documentWhoseStoredBytesExceedTheHeap_isDeletedWithoutARecord_inPostgres() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        deletePictures(PostgresCluster.shared().newSchema());
    }

    private static void deletePictures(String database) throws Exception {
        Random random = new Random(1);
        store(database, 8, document -> {
            byte[] picture = new byte[7 << 20];
            random.nextBytes(picture);
            document.map("pictures").put("p" + random.nextInt(), picture);
        });

        assertDeleted(database, 0);
    }
}
