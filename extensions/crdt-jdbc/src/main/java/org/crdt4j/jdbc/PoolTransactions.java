// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** Runs each transaction of a follower on a connection of the application's pool, and gives that back as it came. */
record PoolTransactions(ConnectionSource pool, Duration timeout) implements SpaceFollower.Transactions {

    /* The server's own timeout comes first, because it ends the statement and keeps the connection. */
    private static final int MARGIN_MILLIS = 5_000;

    PoolTransactions(DataSource pool, Duration timeout) {
        this(new ConnectionSource(pool), timeout);
    }

    @Override
    public void run(Work work) throws SQLException {
        try (BorrowedConnection borrowed = pool.borrow(Math.toIntExact(timeout.toMillis()) + MARGIN_MILLIS)) {
            try (Session session = borrowed.openSession()) {
                run(work, session.connection());
            } catch (SQLException | RuntimeException | Error failure) {
                borrowed.discardIfInDoubt(failure);
                throw failure;
            }
        }
    }

    private static void run(Work work, Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try {
            work.run(connection);
            connection.commit();
        } catch (SQLException | RuntimeException | Error failure) {
            rollBack(connection, failure);
            throw failure;
        }
        connection.setAutoCommit(true);
    }

    private static void rollBack(Connection connection, Throwable failure) {
        try {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException broken) {
            failure.addSuppressed(broken);
        }
    }
}
