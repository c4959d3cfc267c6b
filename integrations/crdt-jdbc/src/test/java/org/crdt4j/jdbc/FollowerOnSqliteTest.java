// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.io.TempDir;

final class FollowerOnSqliteTest extends FollowerCases {
    @TempDir
    Path folder;

    @Override
    DataSource newDatabase() {
        return fixtures.pool(
                "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=120000&journal_mode=wal", config -> {});
    }
}
