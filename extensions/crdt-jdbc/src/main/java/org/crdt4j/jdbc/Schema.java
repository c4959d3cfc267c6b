// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.List;

/** Reads the scripts that create tables, and checks that the tables are of a version that this library can use. */
final class Schema {
    private static final int VERSION = 1;

    private Schema() {}

    static List<String> statementsOf(String script) {
        return List.of(script.replaceAll("(?m)^--.*$", "").strip().split(";"));
    }

    static void check(Dialect dialect) throws SQLException {
        List<Integer> compatible = dialect.findTables()
                ? dialect.read(session -> session.query("select compatible from crdt_store", row -> row.getInt(1)))
                : List.of();
        if (compatible.isEmpty()) {
            throw new IllegalStateException(
                    "the database has no tables for spaces: call createSchema() on the JdbcStore,"
                            + " or run the SQL of Database." + dialect.database() + ".schema() as a migration");
        }
        if (compatible.get(0) > VERSION) {
            throw new IllegalStateException("the tables for spaces need a crdt-jdbc that knows version "
                    + compatible.get(0) + " of the schema, but this one knows " + VERSION + ": upgrade it");
        }
    }
}
