// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.file.Path;
import org.crdt4j.faults.DeadlineScenarios;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The expiry of unopened spaces in a file. */
@Tag("slow")
final class DeadlinesOnSqliteTest extends DeadlineScenarios {

    @TempDir
    Path directory;

    @Override
    protected Store newStore() {
        return JdbcStore.file(directory.resolve("spaces.db"));
    }
}
