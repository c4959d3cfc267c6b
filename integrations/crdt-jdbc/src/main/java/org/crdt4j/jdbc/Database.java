// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
        String resource = name().toLowerCase(Locale.ROOT) + "/V1__crdt4j.sql";
        try (InputStream in = Objects.requireNonNull(Database.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
