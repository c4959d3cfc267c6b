// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;

/** Creates the tables, and checks that they are of a version that this library can use. */
final class Schema {
    private static final int VERSION = 1;

    private Schema() {}

    static void create(Dialect dialect) throws SQLException {
        if (!dialect.read(dialect::needsTables)) {
            return;
        }
        List<String> statements = statementsOf(dialect.database().schema());
        dialect.transaction(session -> {
            dialect.lockSchema(session);
            if (!dialect.needsTables(session)) {
                return false;
            }
            if (dialect.hasTables(session)) {
                Listeners.LOG.log(
                        Level.WARNING,
                        "The tables for spaces are created in the current schema, although a later schema of the search path has such"
                                + " tables too. If those hold the spaces of this application, drop the new crdt_* tables, and either put"
                                + " that schema first or do not call createSchema().");
            }
            for (String statement : statements) {
                session.execute(statement);
            }
            dialect.createdTables(session);
            return true;
        });
    }

    static List<String> statementsOf(String script) {
        return List.of(script.replaceAll("(?m)^--.*$", "").strip().split(";"));
    }

    static void check(Dialect dialect) throws SQLException {
        List<Integer> compatible = dialect.read(session -> dialect.hasTables(session)
                ? session.query("select compatible from crdt_store", row -> row.getInt(1))
                : List.of());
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
