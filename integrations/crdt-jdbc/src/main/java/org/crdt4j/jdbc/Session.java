// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A connection in auto-commit mode, with the statements that were prepared on it. For one thread at a time. */
final class Session implements AutoCloseable {

    /** What is done with a session. */
    interface Work<R extends @Nullable Object> {
        R on(Session session) throws SQLException;
    }

    /** Reads the current row. */
    interface Row<R> {
        R of(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();

    Session(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    /** Runs SQL without parameters, which may be several statements. */
    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    int update(String sql, @Nullable Object... values) throws SQLException {
        PreparedStatement statement = prepared(sql, values);
        int count = statement.executeUpdate();
        statement.clearParameters();
        return count;
    }

    <R> List<R> query(String sql, Row<R> reader, @Nullable Object... values) throws SQLException {
        try (ResultSet rows = prepared(sql, values).executeQuery()) {
            List<R> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.of(rows));
            }
            return all;
        }
    }

    /** Returns the only value of a query that always has one. */
    String text(String sql) throws SQLException {
        return query(sql, row -> row.getString(1)).get(0);
    }

    /**
     * Does work in a transaction. That is begun by SQL, since JDBC cannot say which lock to take, and would change the isolation of the
     * application's connection for good.
     */
    <R extends @Nullable Object> R transaction(String begin, Work<R> work) throws SQLException {
        try {
            execute(begin);
            R result = work.on(this);
            execute("commit");
            return result;
        } catch (Throwable failure) {
            try {
                execute("rollback");
            } catch (SQLException endedAlready) {
                failure.addSuppressed(endedAlready);
            }
            throw failure;
        }
    }

    private PreparedStatement prepared(String sql, @Nullable Object[] values) throws SQLException {
        PreparedStatement statement = statements.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            statements.put(sql, statement);
        }
        for (int index = 0; index < values.length; index++) {
            statement.setObject(index + 1, values[index]);
        }
        return statement;
    }

    /** Closes the statements, but not the connection. */
    @Override
    public void close() throws SQLException {
        for (PreparedStatement statement : statements.values()) {
            statement.close();
        }
    }
}
