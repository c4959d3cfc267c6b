// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The channel of a store on PostgreSQL. Every user of a database may listen and notify on any channel, so its name has a secret from the
 * tables. Thread-safe.
 */
final class Channel {
    private static final int SECRET_BYTES = 16;

    /* No space and no mark has an empty name, so no method of a store of any release returns or deletes this row. */
    private static final String READ_SECRET = """
            select data, (select relnamespace::regnamespace::text from pg_class where oid = 'crdt_store'::regclass)
            from crdt_mark where space = '' and name = ''
            """;

    private static final String OFFER_SECRET = "insert into crdt_mark (space, name, data) select '', '', ? where "
            + Postgres.GUARDS + " on conflict do nothing";

    private static final String MAY_USE_PLPGSQL =
            "select from pg_language where lanname = 'plpgsql' and has_language_privilege(oid, 'usage')";

    /* LISTEN takes no parameter, and users with the role pg_monitor can read the text of each statement. */
    private static final String LISTEN_BY_PARAMETER = "begin; select set_config('crdt4j.channel', ?, true);"
            + " do $$ begin execute format('listen %I', current_setting('crdt4j.channel')); end $$; commit";

    private final SchemaConnections connections;
    private final RequestOpening opening;
    private volatile @Nullable String name;

    Channel(SchemaConnections connections, RequestOpening opening) {
        this.connections = connections;
        this.opening = opening;
    }

    /** Returns the name, which needs no quotes. Only the first call uses the database. */
    String name() throws SQLException {
        String known = name;
        return known == null ? readAgain() : known;
    }

    /** Reads the name from the tables, in which a restore may have replaced or removed the secret. Stores a secret if there is none. */
    String readAgain() throws SQLException {
        String read = connections.use(true, session -> {
            session.beginEachWith(opening.of(session));
            while (true) {
                List<String> found = session.query(READ_SECRET, row -> nameOf(row.getString(2), row.getBytes(1)));
                if (!found.isEmpty()) {
                    return found.get(0);
                }
                byte[] secret = new byte[SECRET_BYTES];
                JdbcLease.RANDOM.nextBytes(secret);
                session.update(OFFER_SECRET, (Object) secret);
            }
        });
        name = read;
        return read;
    }

    /* Channels belong to a database, which may have a store in each schema. One store may be a copy of another, with the same secret. */
    private static String nameOf(String schema, byte[] secret) {
        UUID hash = UUID.nameUUIDFromBytes(schema.getBytes(StandardCharsets.UTF_8));
        return "crdt4j_" + Long.toHexString(hash.getLeastSignificantBits()) + "_"
                + HexFormat.of().formatHex(secret);
    }

    /** Listens on a channel. That needs no privilege, so the session may be of a user who cannot read the tables. */
    static void listen(Session session, String name) throws SQLException {
        if (session.query(MAY_USE_PLPGSQL, row -> true).isEmpty()) {
            session.execute("listen " + name);
        } else {
            session.script(LISTEN_BY_PARAMETER, row -> true, name);
        }
    }
}
