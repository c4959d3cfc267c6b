// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import org.crdt4j.threads.Scheduled;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Aborts the listening connection if one call of the driver lasts too long. PostgreSQL's driver turns the timeout of its socket off after the
 * first byte of a notification, so it would wait without end for the rest.
 *
 * <p>The watchdog counts its own checks instead of reading a clock, so a pause of the whole process does not cost a connection.
 */
final class StallWatchdog implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(15);

    /* The checks are less than a second apart, so that their pool keeps its thread. */
    private static final int CHECKS_WITHIN_LIMIT = 20;

    private final Session session;
    private final Duration limit;
    private final Scheduled checking;

    @GuardedBy("this")
    private boolean isInCall;

    @GuardedBy("this")
    private int checksOfThisCall;

    /** Starts to check. The pool of the checks is never closed, because a call may still stall after the store is closed. */
    StallWatchdog(Session session, Duration limit) {
        this.session = session;
        this.limit = limit;
        checking = Workers.shared()
                .repeat("checking the listening connection", limit.dividedBy(CHECKS_WITHIN_LIMIT), this::check);
    }

    /** Makes a call of the driver. The time between two calls, which the listeners take, does not count. */
    <R extends @Nullable Object> R call(Session.Work<R> call) throws SQLException {
        setInCall(true);
        try {
            return call.on(session);
        } finally {
            setInCall(false);
        }
    }

    private synchronized void setInCall(boolean now) {
        isInCall = now;
        checksOfThisCall = 0;
    }

    /* The lock keeps the call from ending, so the connection cannot be back in the pool when it is aborted. */
    synchronized void check() {
        if (!isInCall || ++checksOfThisCall <= CHECKS_WITHIN_LIMIT) {
            return;
        }
        try {
            session.connection().abort(Runnable::run);
            isInCall = false;
            Listeners.LOG.log(
                    Level.WARNING,
                    "The connection for listening has stalled for " + limit.toSeconds()
                            + " s, so the store replaces it. If this happens often, check the network to the database.");
        } catch (SQLException failure) {
            Listeners.LOG.log(Level.DEBUG, "cannot abort the connection for listening", failure);
        }
    }

    @Override
    public void close() {
        checking.cancel();
    }
}
