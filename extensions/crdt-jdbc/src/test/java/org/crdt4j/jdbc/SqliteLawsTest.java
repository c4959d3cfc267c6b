// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

@Tag("thresholds")
final class SqliteLawsTest {
    private final Fixtures fixtures = new Fixtures();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        fixtures.close();
    }

    @TestFactory
    Stream<DynamicTest> file() {
        AtomicInteger files = new AtomicInteger();
        return Fixtures.laws(() -> JdbcStore.file(directory.resolve(files.incrementAndGet() + ".db")));
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> poolWithoutAutoCommit() {
        AtomicInteger files = new AtomicInteger();
        return Fixtures.laws(() -> {
            String url = "jdbc:sqlite:" + directory.resolve(files.incrementAndGet() + ".db")
                    + "?journal_mode=wal&busy_timeout=60000";
            return JdbcStore.of(fixtures.pool(url, config -> config.setAutoCommit(false)))
                    .createSchema();
        });
    }
}
