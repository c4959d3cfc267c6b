// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** A file of SQLite follows the size of its data, and keeps nothing of a deleted space. */
final class FileSizeTest {

    private static final int SMALL_FILE = 128 << 10;
    private static final Duration LONG = Duration.ofDays(1);

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedSpaceLeavesTheFileWhileItIsOpen(boolean isOfAnEarlierRelease) throws Exception {
        if (isOfAnEarlierRelease) {
            createPlainFile();
        }
        try (Store store = JdbcStore.file(file())) {
            Store.Lease lease = store.lease(LONG);
            for (int round = 0; round < 2; round++) {
                append(store, lease, "large", "confidential".repeat(200_000));
                append(store, lease, "small", "stays");
                assertTrue(bytesOnDisk() > 2_000_000);

                store.delete("large");

                assertTrue(bytesOnDisk() < SMALL_FILE, bytesOnDisk() + " bytes");
                assertFalse(isOnDisk("confidential"));
            }
            assertArrayEquals(
                    "stays".getBytes(ISO_8859_1),
                    store.read("small", 0).entries().get(1).data());
            append(store, lease, "small", "the lease goes on");
        }
    }

    @Test
    void aSmallSpaceIsErasedToo() throws Exception {
        try (Store store = JdbcStore.file(file())) {
            append(store, store.lease(LONG), "small", "confidential");
            assertTrue(isOnDisk("confidential"));
            store.delete("small");
            assertFalse(isOnDisk("confidential"));
        }
    }

    @Test
    void aReaderOnlyPutsOffTheErasure() throws Exception {
        try (Store store = JdbcStore.file(file())) {
            Store.Lease lease = store.lease(LONG);
            append(store, lease, "small", "confidential");
            try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file());
                    Statement statement = other.createStatement();
                    ResultSet rows = statement.executeQuery("select * from crdt_change")) {
                assertTrue(rows.next());
                assertEquals(1, store.delete("small").generation());
            }
            lease.append(List.of());
            assertFalse(isOnDisk("confidential"));
        }
    }

    @Test
    void aSmallerSnapshotShrinksTheFile() throws Exception {
        try (Store store = JdbcStore.file(file())) {
            append(store, store.lease(LONG), "space", "x".repeat(2_000_000));
            assertTrue(store.snapshot("space", store.read("space", 0).head(), new byte[10]));
            assertTrue(bytesOnDisk() < SMALL_FILE, bytesOnDisk() + " bytes");
        }
    }

    @Test
    void theRoomThatAnEarlierReleaseLeftFreeIsGivenBackAtTheStart() throws Exception {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + file());
        try (Store store = JdbcStore.of(source).createSchema()) {
            append(store, store.lease(LONG), "large", "x".repeat(2_000_000));
            store.delete("large");
        }
        assertTrue(bytesOnDisk() > 2_000_000, "the application's own database is left as it is");

        JdbcStore.file(file()).close();
        assertTrue(bytesOnDisk() < SMALL_FILE, bytesOnDisk() + " bytes");
    }

    private Path file() {
        return directory.resolve("device.db");
    }

    private void createPlainFile() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file());
                Statement statement = connection.createStatement()) {
            statement.execute("pragma journal_mode = wal");
            statement.executeUpdate(Database.SQLITE.schema());
        }
    }

    private static void append(Store store, Store.Lease lease, String space, String text) throws FencedException {
        int generation = store.read(space, 0).head().generation();
        lease.append(
                List.of(new Store.Append(space, generation, List.of(new Store.Change("", text.getBytes(ISO_8859_1))))));
    }

    private List<Path> files() {
        return Stream.of(file(), Path.of(file() + "-wal")).filter(Files::exists).toList();
    }

    private long bytesOnDisk() {
        return files().stream().mapToLong(path -> path.toFile().length()).sum();
    }

    private boolean isOnDisk(String text) throws IOException {
        for (Path path : files()) {
            if (Files.readString(path, ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }
}
