// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may open the file of a device, and its copies. */
final class FileOfADeviceTest {

    private static final String NAME = "notes";

    @TempDir
    Path directory;

    /** An app that writes once, and then runs until it is killed or its input ends. */
    static final class App {
        private App() {}

        public static void main(String[] arguments) throws IOException {
            try (Spaces spaces = device(Path.of(arguments[0])).open()) {
                count(spaces);
                System.out.println("stored");
                int _ = System.in.read();
            }
        }
    }

    private static SpacesBuilder withoutServer(Path file) {
        return Spaces.builder("app").store(JdbcStore.file(file));
    }

    private static SpacesBuilder device(Path file) {
        return withoutServer(file)
                .server((token, session) -> CompletableFuture.failedFuture(new IOException("offline")), () -> "ann");
    }

    private static long count(Spaces spaces) {
        Space space = spaces.space(NAME);
        stored(space, () -> space.counter("count").increment());
        return space.counter("count").value();
    }

    private static void assertRefused(SpacesBuilder second, String where) {
        String message = assertThrows(StoreException.class, second::open).getMessage();
        assertTrue(message.contains("app.db is already open " + where), message);
    }

    @Test
    void secondProgram_isRefused_untilTheFirstHasClosed() {
        Path file = directory.resolve("app.db");
        try (Spaces first = device(file).open()) {
            assertRefused(device(file), "in this process");
            assertRefused(withoutServer(file), "in this process");
            assertEquals(1, count(first));
        }
        try (Spaces signedOut = withoutServer(file).open()) {
            assertRefused(device(file), "in this process");
            assertEquals(2, count(signedOut));
        }
        try (Spaces again = device(file).open()) {
            assertEquals(3, count(again));
        }
    }

    @Test
    void failedStart_leavesTheFileFree() {
        Path file = directory.resolve("app.db");
        device(file).user("ann").open().close();
        assertThrows(SyncException.class, device(file).user("bob")::open);
        try (Spaces spaces = device(file).user("ann").open()) {
            assertEquals(1, count(spaces));
        }
    }

    @Test
    void backupOfARunningDevice_opensBesideIt() throws Exception {
        Path file = directory.resolve("app.db");
        Path backup = directory.resolve("backup.db");
        try (Spaces running = device(file).open();
                Connection tool = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = tool.createStatement()) {
            count(running);
            statement.execute("vacuum into '" + backup + "'");
            try (Spaces copy = device(backup).open()) {
                assertEquals(List.of(2L, 2L), List.of(count(copy), count(running)));
            }
        }
    }

    @Test
    @Tag("slow")
    void appInAnotherProcess_keepsTheFile_untilItIsKilled() throws Exception {
        Path file = directory.resolve("app.db");
        Process app = Jvm.of(App.class).process(file.toString()).start();
        try {
            assertTrue(app.inputReader().lines().anyMatch("stored"::equals));
            assertRefused(device(file), "in another process");
        } finally {
            app.destroyForcibly().waitFor();
        }
        try (Spaces restarted = device(file).open()) {
            assertEquals(2, count(restarted));
        }
    }

    @Test
    void fileThatWasPreparedWithInitialize_countsOnceOnAllDevices() throws IOException {
        Path shipped = directory.resolve("shipped.db");
        try (Spaces prepared = withoutServer(shipped).open()) {
            prepared.space(NAME).initialize(tx -> tx.counter("count").increment(5));
        }
        try (Devices devices = new Devices()) {
            Devices.Server server = devices.server(new MemoryStore());
            for (String name : List.of("phone", "tablet")) {
                Path file = Files.copy(shipped, directory.resolve(name));
                try (Spaces beforeTheSignIn = withoutServer(file).open()) {
                    beforeTheSignIn.space(NAME).<String>set("devices").add(name);
                }
                try (Spaces signedIn = withoutServer(file)
                        .server(new Cable(server.endpoint()), () -> "ann")
                        .open()) {
                    done(signedIn.space(NAME).sync().synced());
                }
            }
            assertEquals(5, server.space(NAME).counter("count").value());
            assertEquals(
                    Set.of("phone", "tablet"),
                    server.space(NAME).<String>set("devices").snapshot());
        }
    }
}
