// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The schemas of PostgreSQL in which a store or a follower looks for its tables, and the one rule by which both choose among them. New tables
 * go into the first schema.
 */
record SearchPath(List<String> schemas) {

    /** A set of tables that are created together. */
    enum Tables {
        SPACES("crdt_store", "spaces", "JdbcStore"),
        FOLLOWERS("crdt_follower", "followers", "builder of the follower (for editors, on the JdbcStore)");

        private final String first;
        private final String content;
        private final String namedOn;

        Tables(String first, String content, String namedOn) {
            this.first = first;
            this.content = content;
            this.namedOn = namedOn;
        }

        /** Tells tables that were created for one application from those of a migration or of an earlier release. */
        private String comment() {
            return "crdt4j: the " + content + " of the applications whose current schema this is";
        }

        private String script() {
            return this == SPACES ? Database.POSTGRESQL.schema() : Database.resource("followers.sql");
        }
    }

    private record Found(String schema, boolean hasComment) {}

    /** PostgreSQL cuts longer names. */
    private static final int MAX_NAME_BYTES = 63;

    private static final String LOCK = "select pg_advisory_xact_lock(x'63726474346a'::bigint)"; // "crdt4j"

    static String checkName(String schema) {
        int bytes = Objects.requireNonNull(schema, "schema").getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > MAX_NAME_BYTES || schema.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "the name of a schema has 1 to " + MAX_NAME_BYTES + " bytes, and none of them is zero");
        }
        return schema;
    }

    /** Refuses a schema that was named for SQLite. */
    static void checkUnnamed(@Nullable String named) {
        if (named != null) {
            throw new IllegalStateException("SQLite has no schema '" + named + "': name one only for PostgreSQL");
        }
    }

    /** Returns the schema that the application has named, or else the search path of the session. */
    static SearchPath of(Session session, @Nullable String named) throws SQLException {
        if (named == null) {
            return new SearchPath(session.query("select unnest(current_schemas(false))", row -> row.getString(1)));
        }
        String sql = "select 1 from pg_namespace where nspname = ?";
        if (session.query(sql, row -> true, named).isEmpty()) {
            throw new IllegalStateException("the database has no schema '" + named + "': create it first");
        }
        return new SearchPath(List.of(named));
    }

    /** Returns the first such tables of the path. */
    Optional<TableNames> find(Session session, Tables tables) throws SQLException {
        return all(session, tables).stream().findFirst().map(found -> new TableNames(found.schema));
    }

    /**
     * Returns the tables for an application that would otherwise create its own, or nothing if it has to create them.
     *
     * @throws IllegalStateException if a later schema has tables that may hold the data of this application or of another
     */
    Optional<TableNames> findOwn(Session session, Tables tables) throws SQLException {
        List<Found> all = all(session, tables);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Found found = all.get(0);
        String current = schemas.get(0);
        if (!found.schema.equals(current) && mayCreate(session)) {
            List<String> stores =
                    all(session, Tables.SPACES).stream().map(Found::schema).toList();
            if (stores.contains(current) && stores.contains(found.schema)) {
                return Optional.empty(); // these followers have positions in the feed of another store
            } else if (found.hasComment) {
                throw new IllegalStateException("the current schema '" + current + "' has no tables for "
                        + tables.content + ", but the later schema '" + found.schema + "' of the search path has,"
                        + " and they may belong to another application. Call inSchema(\"" + found.schema
                        + "\") on the " + tables.namedOn + " to use them, or inSchema(\"" + current
                        + "\") to start with new tables. In Spring Boot, set crdt4j.spaces.schema");
            }
        }
        return Optional.of(new TableNames(found.schema));
    }

    /** Returns the application's {@linkplain #findOwn own tables}, and creates them if need be. The session is in a transaction. */
    TableNames findOrCreate(Session session, Tables tables) throws SQLException {
        session.execute(LOCK);
        Optional<TableNames> own = findOwn(session, tables);
        if (own.isPresent()) {
            return own.orElseThrow();
        } else if (schemas.isEmpty()) {
            throw new SQLException("no schema of the search path exists, so there is none to create the tables in");
        }
        TableNames names = new TableNames(schemas.get(0));
        session.use(names);
        for (String statement : Schema.statementsOf(tables.script())) {
            session.execute(statement);
        }
        session.execute("comment on table " + tables.first + " is '" + tables.comment() + "'");
        return names;
    }

    private boolean mayCreate(Session session) throws SQLException {
        return session.query("select has_schema_privilege(?::text, 'create')", row -> row.getBoolean(1), schemas.get(0))
                .get(0);
    }

    private List<Found> all(Session session, Tables tables) throws SQLException {
        String sql = "select nspname, obj_description(c.oid, 'pg_class') is not distinct from ?"
                + " from unnest(?::text[]) with ordinality path (name, place) join pg_namespace n on nspname = path.name"
                + " join pg_class c on relnamespace = n.oid and relname = ? and relkind in ('r', 'p') order by place";
        return session.query(
                sql,
                row -> new Found(row.getString(1), row.getBoolean(2)),
                tables.comment(),
                schemas.toArray(String[]::new),
                tables.first);
    }
}
