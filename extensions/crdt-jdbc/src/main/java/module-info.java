// SPDX-License-Identifier: Apache-2.0
/** Keeps spaces in PostgreSQL or SQLite. */
module org.crdt4j.jdbc {
    requires transitive org.crdt4j.spaces;
    requires transitive java.sql;
    requires static transitive org.jspecify;
    requires static com.google.errorprone.annotations;
    requires static org.postgresql.jdbc;

    exports org.crdt4j.jdbc;
}
