// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Borrows a connection from the application's pool for each piece of work, and gives it back as it was. */
final class PoolConnections implements Connections {
    /** For a pool without a limit of its own: a database that has vanished must not hold a thread forever. */
    private static final int SILENCE_MILLIS = 30_000;

    private final DataSource pool;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong served = new AtomicLong();

    PoolConnections(DataSource pool) {
        this.pool = pool;
    }

    @Override
    public <R extends @Nullable Object> R use(boolean writes, Session.Work<R> work) throws SQLException {
        try (Loan loan = new Loan(borrow());
                Session session = loan.begin()) {
            return work.on(session);
        }
    }

    /** Returns whether a thread is waiting for a connection. */
    boolean isAwaited() {
        return waiting.get() > 0;
    }

    /** Returns how many connections the pool has given so far. */
    long served() {
        return served.get();
    }

    private Connection borrow() throws SQLException {
        waiting.incrementAndGet();
        try {
            Connection connection = pool.getConnection();
            served.incrementAndGet();
            return connection;
        } finally {
            waiting.decrementAndGet();
        }
    }

    @Override
    public void close() {}

    private static final class Loan implements AutoCloseable {
        private final Connection connection;
        private boolean manualCommit;
        private boolean unlimited;

        Loan(Connection connection) {
            this.connection = connection;
        }

        Session begin() throws SQLException {
            try {
                if (connection.getNetworkTimeout() == 0) {
                    connection.setNetworkTimeout(Runnable::run, SILENCE_MILLIS);
                    unlimited = true;
                }
            } catch (SQLFeatureNotSupportedException noNetwork) {
                unlimited = false;
            }
            manualCommit = !connection.getAutoCommit();
            if (manualCommit) {
                connection.setAutoCommit(true);
            }
            return new Session(connection);
        }

        @Override
        public void close() throws SQLException {
            try (connection) {
                if (unlimited && !connection.isClosed()) {
                    connection.setNetworkTimeout(Runnable::run, 0);
                }
                if (manualCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        }
    }
}
