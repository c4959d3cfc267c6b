// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.Arrays;

/** Refuses the versions of SQLite that can corrupt a file. See https://sqlite.org/wal.html#walresetbug. */
final class SqliteVersion {

    private static final int[] FIRST_SAFE = {3, 51, 3};

    private SqliteVersion() {}

    /** Throws unless the driver of a connection is safe. It does not read or write the file. */
    static void check(Session session) throws SQLException {
        String version = session.text("select sqlite_version()");
        if (!isSafe(version)) {
            throw new IllegalStateException("the driver has SQLite " + version + ", which can corrupt a file that"
                    + " several connections use: depend on org.xerial:sqlite-jdbc 3.51.3.0 or newer. If Spring Boot"
                    + " selects the driver, set the property sqlite-jdbc.version in pom.xml or gradle.properties");
        }
    }

    static boolean isSafe(String version) {
        int[] numbers =
                Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(numbers, FIRST_SAFE) >= 0;
    }
}
