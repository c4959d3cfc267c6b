// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The two channels of a store on PostgreSQL. Thread-safe.
 *
 * <p>Every user of a database may listen and notify on any channel, so messages go over a private one, whose name has a secret from the tables.
 * Releases before 2.0.0 know only a public channel. While a process of such a release runs, each message is copied to that channel, and
 * messages are accepted from it. The leases show whether one runs, because it takes its lease before it listens or notifies.
 */
final class Channels {

    /** The names of the channels, which need no quotes. */
    record Names(String ofPrivate, String ofPublic) {}

    /**
     * A condition that is true while a process of a release before 2.0.0 may run. Only such a process has an odd holder token, or leaves the
     * time of expiry in a lease that it releases. That time lets its last messages arrive. A lease that was not released counts for another
     * hour, since a process can be too slow to renew and still serve its users.
     */
    static final String OLDER_RELEASE_RUNS = "exists (select from crdt_identity where"
            + " case when life = 0 then expires when life & 1 = 1 then expires + 3600000 end > " + Postgres.NOW + ")";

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
    private volatile @Nullable Names names;

    Channels(SchemaConnections connections, RequestOpening opening) {
        this.connections = connections;
        this.opening = opening;
    }

    /** Returns the names. Only the first call uses the database. */
    Names names() throws SQLException {
        Names known = names;
        return known == null ? readAgain() : known;
    }

    /** Reads the names from the tables, in which a restore may have replaced or removed the secret. Stores a secret if there is none. */
    Names readAgain() throws SQLException {
        Names read = connections.use(true, session -> {
            session.beginEachWith(opening.of(session));
            while (true) {
                List<Names> found = session.query(READ_SECRET, row -> namesOf(row.getString(2), row.getBytes(1)));
                if (!found.isEmpty()) {
                    return found.get(0);
                }
                byte[] secret = new byte[SECRET_BYTES];
                JdbcLease.RANDOM.nextBytes(secret);
                session.update(OFFER_SECRET, (Object) secret);
            }
        });
        names = read;
        return read;
    }

    /* Channels belong to a database, which may have a store in each schema. One store may be a copy of another, with the same secret. */
    private static Names namesOf(String schema, byte[] secret) {
        UUID hash = UUID.nameUUIDFromBytes(schema.getBytes(StandardCharsets.UTF_8));
        String ofPublic = "crdt4j_" + Long.toHexString(hash.getLeastSignificantBits());
        return new Names(ofPublic + "_" + HexFormat.of().formatHex(secret), ofPublic);
    }

    /** Returns whether a process of an older release may run. It borrows a connection of the store. */
    boolean olderReleaseRuns() throws SQLException {
        return connections.use(false, this::olderReleaseRuns);
    }

    /** Like the other form, on a connection that the caller has borrowed from the pool of the store. */
    boolean olderReleaseRuns(Session session) throws SQLException {
        session.use(Objects.requireNonNull(connections.place()).names());
        return session.query("select " + OLDER_RELEASE_RUNS, row -> row.getBoolean(1))
                .get(0);
    }

    /** Listens on both channels. That needs no privilege, so the session may be of a user who cannot read the tables. */
    static void listen(Session session, Names names) throws SQLException {
        if (session.query(MAY_USE_PLPGSQL, row -> true).isEmpty()) {
            session.execute("listen " + names.ofPrivate());
        } else {
            session.script(LISTEN_BY_PARAMETER, row -> true, names.ofPrivate());
        }
        session.execute("listen " + names.ofPublic());
    }
}
