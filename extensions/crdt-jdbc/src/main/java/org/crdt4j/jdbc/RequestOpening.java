// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The statements that begin each request to PostgreSQL. Thread-safe.
 *
 * <p>They set the isolation, since concurrent writers would fail each other under a stricter one. They also end a wait for a table just before
 * the client would give up. The server does not notice that, so the session would stay in the queue of the lock.
 *
 * <p>A lower {@code lock_timeout} of the administrator is read once a minute. The request cannot read it itself, because the driver mixes up
 * the columns of its queries if {@code prepareThreshold} is -1.
 */
final class RequestOpening {

    private static final long VALID_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final String SETTING =
            "select (date_part('epoch', current_setting('lock_timeout')::interval) * 1000)::bigint";

    /* The setting is 0 if there is no limit. */
    private record Setting(long millis, long readAt) {}

    /** The statements for one timeout. The store has a fixed set of statements, so their requests are built only once. */
    static final class Text {
        private final long millis;
        private final String statements;
        private final Map<String, String> requests = new ConcurrentHashMap<>();
        private final Map<String, String> transactions = new ConcurrentHashMap<>();

        private Text(long millis) {
            this.millis = millis;
            statements = "begin isolation level read committed; set local lock_timeout = " + millis + "; ";
        }

        /** Returns a request that runs one statement after these, and commits. */
        String around(String sql) {
            return transactions.computeIfAbsent(sql, key -> statements + key + "; commit");
        }

        /** Returns these statements, followed by others. */
        String before(String sql) {
            return requests.computeIfAbsent(sql, statements::concat);
        }
    }

    private volatile Text text = new Text(0);
    private volatile Setting setting = new Setting(0, System.nanoTime() - VALID_NANOS);

    /** Returns the statements for a session that is in no transaction. */
    Text of(Session session) throws SQLException {
        Setting known = setting;
        if (System.nanoTime() - known.readAt >= VALID_NANOS) {
            known = new Setting(Long.parseLong(session.text(SETTING)), System.nanoTime());
            setting = known;
        }
        long own = Math.max(1, session.timeoutMillis() * 9L / 10);
        long millis = known.millis == 0 ? own : Math.min(known.millis, own);
        Text last = text;
        if (last.millis != millis) {
            last = new Text(millis);
            text = last;
        }
        return last;
    }
}
