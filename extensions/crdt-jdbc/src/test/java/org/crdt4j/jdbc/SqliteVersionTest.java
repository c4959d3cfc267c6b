// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;

final class SqliteVersionTest {

    /** Returns a store whose driver says that it has a version which can corrupt a file. */
    private static JdbcStore withOldDriver(String database) {
        SQLiteDataSource source = new SQLiteDataSource() {
            @Override
            public SQLiteConnection getConnection(String user, String password) throws SQLException {
                SQLiteConnection connection = super.getConnection(user, password);
                Function version = new Function() {
                    @Override
                    protected void xFunc() throws SQLException {
                        result("3.49.1");
                    }
                };
                Function.create(connection, "sqlite_version", version, 0, 0);
                return connection;
            }
        };
        source.setUrl("jdbc:sqlite:" + database);
        return JdbcStore.of(source);
    }

    @Test
    void oldDriver_isRefusedWithTheRemedy_beforeTheFileIsWritten(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("shop.db");
        try (JdbcStore store = withOldDriver(file.toString())) {
            String message = assertThrows(IllegalStateException.class, store::createSchema)
                    .getMessage();
            assertTrue(message.contains("3.49.1") && message.contains("sqlite-jdbc.version"), message);
            assertThrows(IllegalStateException.class, store::identities);
        }
        assertEquals(0, Files.size(file));
    }

    @Test
    void oldDriver_mayKeepADatabaseInMemory() throws SQLException {
        String database = "file:old-driver?mode=memory&cache=shared";
        try (Connection keeper = DriverManager.getConnection("jdbc:sqlite:" + database);
                JdbcStore store = withOldDriver(database)) {
            assertEquals(List.of(), store.createSchema().list("", "", 1));
            assertTrue(keeper.getMetaData()
                    .getTables(null, null, "crdt_space", null)
                    .next());
        }
    }

    @Test
    void versions_areComparedAsNumbers() {
        assertEquals(
                List.of("3.51.3", "3.51.10", "3.53.0", "3.100.0", "4.0.0"),
                Stream.of("3.8.11.1", "3.50.4", "3.51.2", "3.51.3", "3.51.10", "3.53.0", "3.100.0", "4.0.0")
                        .filter(SqliteVersion::isSafe)
                        .toList());
    }
}
