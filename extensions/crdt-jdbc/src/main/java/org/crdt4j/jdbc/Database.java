// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;

/** The databases in which spaces can be kept. */
public enum Database {
    /** PostgreSQL, for any number of processes on any hosts. */
    POSTGRESQL,

    /** SQLite, for the processes of one host. */
    SQLITE;

    /** Returns the SQL that creates the tables, for a migration of Flyway or Liquibase. */
    public String schema() {
        return resource(name().toLowerCase(Locale.ROOT) + "/V1__crdt4j.sql");
    }

    /** Returns the kind of the database in which a follower keeps its progress. */
    static Database of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> POSTGRESQL;
            case "SQLite" -> SQLITE;
            default ->
                throw new IllegalStateException("a follower works with PostgreSQL and SQLite, but the database is "
                        + product + ": call Spaces.changes in a loop of your own");
        };
    }

    static String resource(String resource) {
        try (InputStream in = Objects.requireNonNull(Database.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
