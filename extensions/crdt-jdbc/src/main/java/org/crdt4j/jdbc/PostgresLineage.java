// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.Set;

/**
 * The ways to tell a database of PostgreSQL from its copies, which may lack commits. Each lease stores the lineage, and each commit compares
 * its first part. The number of the table is in both, because it differs after a dump was restored into the same cluster.
 */
enum PostgresLineage {
    /** The timeline changes with a promotion, or a recovery to a point in time. Servers of all versions must compute this alike. */
    TIMELINE("left(pg_walfile_name(pg_current_wal_lsn()), 8) || '/' || 'crdt_identity'::regclass::oid || '/'"),

    /** For services that refuse the functions of the write-ahead log. It takes each restart of the server for a failover, which is safe. */
    START_TIME("'started ' || (date_part('epoch', pg_postmaster_start_time()) * 1000)::bigint"
            + " || '/' || 'crdt_identity'::regclass::oid || '/'");

    /** A function is unavailable in this configuration, forbidden, missing or unsupported. */
    private static final Set<String> REFUSALS = Set.of("55000", "42501", "42883", "0A000");

    private final String prefix;

    PostgresLineage(String prefix) {
        this.prefix = prefix;
    }

    /** Returns SQL for the part of the lineage that each commit compares. */
    String prefix() {
        return prefix;
    }

    /** Returns the way in which a lineage was computed. */
    static PostgresLineage of(String lineage) {
        return lineage.startsWith("started ") ? START_TIME : TIMELINE;
    }

    /** Returns the lineage in the best way that the server allows. The session is in a transaction on the primary. */
    static String read(Session session) throws SQLException {
        session.execute("savepoint lineage");
        try {
            return session.text("select " + TIMELINE.prefix + " || system_identifier from pg_control_system()");
        } catch (SQLException failure) {
            if (!isRefusal(failure)) {
                throw failure;
            }
            session.execute("rollback to savepoint lineage");
            return session.text("select " + START_TIME.prefix);
        }
    }

    /** Returns whether a failure may mean that the server refuses a function. */
    static boolean isRefusal(SQLException failure) {
        return REFUSALS.contains(String.valueOf(failure.getSQLState()));
    }
}
