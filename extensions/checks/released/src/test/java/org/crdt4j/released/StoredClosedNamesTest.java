// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.DeletionsProgram.ANN;
import static org.crdt4j.released.DeletionsProgram.CYD;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Since 2.0.0, a deletion in a transaction leaves its record in the space, and a job without {@code crdt-yjs} closes a name whose prefix
 * editors serve. {@link #main} wrote the database with the jars of that release, and {@link Job} then ran on it. Never change it.
 */
@Tag("slow")
final class StoredClosedNamesTest {
    private static final String PREFIX = "page/";

    private Spaces spaces;
    private YServer server;

    /** Runs without {@code crdt-yjs} on its class path. */
    static final class Job {
        private Job() {}

        public static void main(String[] arguments) {
            try (Spaces spaces = Spaces.builder("job")
                    .store(JdbcStore.file(Path.of(arguments[0], "server.db")))
                    .open()) {
                spaces.space(PREFIX + "closed").delete();
            }
        }
    }

    public static void main(String[] arguments) {
        try (Spaces spaces = DeletionsProgram.openSpaces(Path.of(arguments[0]));
                YServer server = YServer.builder(spaces).prefix(PREFIX).start()) {
            server.document("closed").apply(ANN.encode());
            server.document("deleted").apply(ANN.encode());
            spaces.space(PREFIX + "deleted")
                    .update(all -> ReplicatedYDocument.of(all, "document").delete());
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Recordings.unzip("2.0.0-closed.zip", directory);
        spaces = DeletionsProgram.openSpaces(directory);
        server = YServer.builder(spaces).prefix(PREFIX).start();
    }

    @AfterEach
    void close() {
        server.close();
        spaces.close();
    }

    @Test
    void recordInTheSpace_refusesTheOldCopy_andAdmitsANewPage() {
        assertFalse(LocalCopies.isAdmitted(server.port(), "deleted", ANN, false), "the old copy, read late");
        assertTrue(LocalCopies.isAdmitted(server.port(), "deleted", CYD, true), "a copy with only new content");
    }

    @Test
    void closedName_admitsNoPage_untilItsDeletionsAreForgotten() {
        assertFalse(LocalCopies.isAdmitted(server.port(), "closed", ANN, false), "the old copy, read late");
        assertFalse(LocalCopies.isAdmitted(server.port(), "closed", new YDocument(), true), "a new page");

        server.editors().forgetDeletions("closed");
        assertTrue(LocalCopies.isAdmitted(server.port(), "closed", CYD, false), "a new page");
    }
}
