// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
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

    private volatile Setting setting = new Setting(0, System.nanoTime() - VALID_NANOS);

    /** Returns the statements for a session that is in no transaction. They end with a semicolon. */
    String of(Session session) throws SQLException {
        Setting known = setting;
        if (System.nanoTime() - known.readAt >= VALID_NANOS) {
            known = new Setting(Long.parseLong(session.text(SETTING)), System.nanoTime());
            setting = known;
        }
        long own = Math.max(1, session.timeoutMillis() * 9L / 10);
        long millis = known.millis == 0 ? own : Math.min(known.millis, own);
        return "begin isolation level read committed; set local lock_timeout = " + millis + "; ";
    }
}
