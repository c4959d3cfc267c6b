// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.crdt4j.spaces.threads.LogLimit;
import org.crdt4j.threads.Workers;

/**
 * The application's {@code DataSource}. Only its driver can end a login that the database does not answer, so this class names such a wait in
 * the log. Without a pool the caller hangs. With a pool the one thread hangs that opens connections, and the callers time out. Thread-safe.
 */
final class ConnectionSource {

    /* A pool's usual timeout, and the one that the manual gives for a login, are shorter. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(35);

    private static final String ADVICE = ". Either the pool has no free connection, or the database does not answer."
            + " PostgreSQL's driver waits for a login without a limit, even after the database is back, unless"
            + " socketTimeout is set. So add socketTimeout=30 to the JDBC URL.";

    private static final class Wait {
        final long start = System.nanoTime();
    }

    private final DataSource source;
    private final Duration longWait;
    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isWatching = new AtomicBoolean();
    private final LogLimit limit = new LogLimit();
    private volatile boolean hasOwnTimeout;

    ConnectionSource(DataSource source) {
        this(source, LONG_WAIT);
    }

    ConnectionSource(DataSource source, Duration longWait) {
        this.source = source;
        this.longWait = longWait;
    }

    /** Borrows a connection, and gives it a network timeout if the source has none. */
    BorrowedConnection borrow(int timeoutMillis) throws SQLException {
        BorrowedConnection borrowed = new BorrowedConnection();
        borrowed.take(connect(), timeoutMillis);
        hasOwnTimeout = borrowed.hasOwnTimeout();
        return borrowed;
    }

    /** Returns whether a thread is waiting for a connection. */
    boolean isAwaited() {
        return !waits.isEmpty();
    }

    private Connection connect() throws SQLException {
        Wait wait = new Wait();
        try {
            waits.add(wait);
            watch();
            return source.getConnection();
        } catch (SQLTransientConnectionException timeout) {
            if (!hasOwnTimeout) {
                warn("The pool has given no connection in time");
            }
            throw timeout;
        } finally {
            waits.remove(wait);
        }
    }

    /* One task looks at all waits, so that a call does not need a timer of its own. */
    private void watch() {
        if (!isWatching.get() && isWatching.compareAndSet(false, true)) {
            try {
                Workers.shared().after("watching the waits for connections", longWait.dividedBy(8), this::check);
            } catch (OutOfMemoryError shortage) { // the call can do without, and the next one tries again
                isWatching.set(false);
            }
        }
    }

    private void check() {
        isWatching.set(false);
        if (isAwaited()) {
            watch();
        }
        long now = System.nanoTime();
        long longest = waits.stream().mapToLong(wait -> now - wait.start).max().orElse(0);
        if (longest >= longWait.toNanos()) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(longest);
            warn("A call has waited " + seconds + " s for a connection");
        }
    }

    private void warn(String problem) {
        if (limit.admits("no connection")) {
            Listeners.LOG.log(Level.WARNING, problem + ADVICE);
        }
    }
}
