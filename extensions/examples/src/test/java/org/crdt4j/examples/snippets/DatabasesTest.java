// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.crdt4j.jdbc.Database;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.testkit.store.StoreLaws;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** The code of extensions/docs/spaces/databases.md. */
final class DatabasesTest {

    @Test
    void tables_areCreatedOnRequest(@TempDir Path directory) {
        SQLiteDataSource dataSource = new SQLiteDataSource();
        dataSource.setUrl("jdbc:sqlite:" + directory.resolve("shop.db"));
        Store store = JdbcStore.of(dataSource).createSchema();
        try (Spaces spaces = Spaces.builder("shop").store(store).open()) {
            Space ann = spaces.space("user/ann");
            ann.confirm(() -> ann.counter("visits").increment()).join();
            assertEquals(List.of("user/ann"), spaces.list("", "", 9));
        }
    }

    @Test
    void migration_hasSixTables(@TempDir Path migrations) throws IOException {
        Files.writeString(migrations.resolve("V7__spaces.sql"), Database.POSTGRESQL.schema());
        List<String> lines = Files.readAllLines(migrations.resolve("V7__spaces.sql"));
        assertEquals(
                6,
                lines.stream()
                        .filter(line -> line.startsWith("create table crdt_"))
                        .count());
    }

    @Test
    void lawsHold() {
        assertDoesNotThrow(() -> {
            StoreLaws.of(MemoryStore::new).check(); // a new, empty store for each law
        });
    }
}
