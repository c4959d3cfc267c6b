// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

final class SqliteLawsTest {
    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> file() {
        AtomicInteger files = new AtomicInteger();
        return Fixtures.laws(() -> JdbcStore.file(directory.resolve(files.incrementAndGet() + ".db")));
    }
}
