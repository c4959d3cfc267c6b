// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Borrows a connection from the application's pool for each piece of work. A connection that leads to a standby, or that has stalled, is
 * aborted, so that the pool replaces it.
 */
final class PoolConnections implements Connections {
    /** The state with which PostgreSQL refuses to write on a standby. */
    private static final String READ_ONLY = "25006";

    /** How many connections are tried in search of the primary. This is the size of a usual pool. */
    static final int MAX_ATTEMPTS = 10;

    /** The buffer of a socket takes this much at once, so sending it cannot block. */
    private static final int BUFFERED_BYTES = 8 << 10;

    /** The speed of sending that is assumed at first, 1 MB/s. */
    private static final int BYTES_PER_MILLI = 1_000;

    private final ConnectionSource pool;
    private final AtomicLong served = new AtomicLong();

    /**
     * Each timeout doubles the time for large requests, so that one gets through a slow link in the end. There is a count for each power of two
     * of the size, because smaller requests may succeed in between. A request that is as fast as was assumed at first resets its count.
     */
    private final AtomicIntegerArray timeoutsBySize = new AtomicIntegerArray(Long.SIZE);

    /** While the pool has no connection to a primary, each call tries only one, so as not to empty the pool again and again. */
    private volatile boolean lacksPrimary;

    PoolConnections(DataSource pool) {
        this.pool = new ConnectionSource(pool);
    }

    @Override
    public <R extends @Nullable Object> R use(boolean writes, Session.Work<R> work) throws SQLException {
        return send(0, work);
    }

    @Override
    public <R extends @Nullable Object> R send(long bytes, Session.Work<R> work) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                BorrowedConnection connection = borrow();
                R result = bytes <= BUFFERED_BYTES ? run(connection, work) : runWithDeadline(connection, bytes, work);
                lacksPrimary = false;
                return result;
            } catch (SQLException failure) {
                if (!isReadOnly(failure)) {
                    throw failure;
                } else if (lacksPrimary || attempt == MAX_ATTEMPTS) {
                    lacksPrimary = true;
                    throw failure;
                }
            }
        }
    }

    /** Returns whether a failure shows a standby, or a database that was made read-only. The statement has then written nothing. */
    static boolean isReadOnly(SQLException failure) {
        return READ_ONLY.equals(failure.getSQLState());
    }

    private static <R extends @Nullable Object> R run(BorrowedConnection connection, Session.Work<R> work)
            throws SQLException {
        try (connection) {
            try (Session session = connection.openSession()) {
                return work.on(session);
            } catch (SQLException | RuntimeException | Error failure) {
                connection.discardIfInDoubt(failure);
                if (failure instanceof SQLException ofDriver && isReadOnly(ofDriver)) {
                    connection.abort(Runnable::run);
                }
                throw failure;
            }
        }
    }

    /**
     * The timeout of a socket covers only reading, and aborting a connection with TLS waits for a write that is blocked. So another thread
     * sends the request, and the caller leaves that thread behind when the time is up.
     */
    private <R extends @Nullable Object> R runWithDeadline(
            BorrowedConnection connection, long bytes, Session.Work<R> work) throws SQLException {
        int sizeClass = Long.numberOfLeadingZeros(bytes);
        long assumedMillis = bytes / BYTES_PER_MILLI;
        long millis = connection.timeoutMillis() + (assumedMillis << Math.min(timeoutsBySize.get(sizeClass), 8));
        long start = System.nanoTime();
        CompletableFuture<R> outcome = sendOnAnotherThread(connection, work, millis);
        if (outcome.isCancelled()) {
            timeoutsBySize.incrementAndGet(sizeClass);
            throw new SQLTimeoutException(
                    "the database has not taken a request of " + bytes + " bytes within " + millis + " ms");
        }
        try {
            R result = outcome.join();
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) <= assumedMillis) {
                timeoutsBySize.set(sizeClass, 0);
            }
            return result;
        } catch (CompletionException wrapper) {
            Throwable failure = wrapper.getCause();
            if (failure instanceof SQLException ofDriver) {
                throw ofDriver;
            } else if (failure instanceof Error error) {
                throw error;
            }
            throw failure instanceof RuntimeException unchecked ? unchecked : wrapper;
        }
    }

    /* Returns a future that is done. It is cancelled if the time is up, and a request that has got no thread until then is never sent. */
    private static <R extends @Nullable Object> CompletableFuture<R> sendOnAnotherThread(
            BorrowedConnection connection, Session.Work<R> work, long millis) {
        try {
            CompletableFuture<R> outcome = new CompletableFuture<>();
            Workers.shared().execute(() -> {
                try {
                    outcome.complete(run(connection, session -> workUnlessLate(work, session, outcome)));
                } catch (SQLException | RuntimeException | Error failure) {
                    outcome.completeExceptionally(failure);
                }
            });
            if (!Futures.isDoneWithin(outcome, Duration.ofMillis(millis)) && outcome.cancel(false)) {
                connection.abort(Workers.shared());
            }
            return outcome;
        } catch (Error error) {
            connection.discardIfInDoubt(error);
            throw error;
        }
    }

    private static <R extends @Nullable Object> R workUnlessLate(
            Session.Work<R> work, Session session, CompletableFuture<R> outcome) throws SQLException {
        if (outcome.isCancelled()) {
            throw new SQLTimeoutException("the caller has given up");
        }
        return work.on(session);
    }

    /** Returns whether a thread is waiting for a connection. */
    boolean isAwaited() {
        return pool.isAwaited();
    }

    /** Returns how many connections the pool has given so far. */
    long served() {
        return served.get();
    }

    private BorrowedConnection borrow() throws SQLException {
        BorrowedConnection connection = pool.borrow(BorrowedConnection.DEFAULT_TIMEOUT_MILLIS);
        served.incrementAndGet();
        return connection;
    }

    @Override
    public void close() {}
}
