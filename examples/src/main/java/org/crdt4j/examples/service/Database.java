// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A database of SQLite or PostgreSQL with the tables {@code inbox} and {@code outbox}. It connects and creates them at its
 * first use, so a node also starts while the database is down. Each statement is a transaction. Thread-safe.
 */
public final class Database implements AutoCloseable {

    private static final List<String> SCHEMA = List.of(
            "create table if not exists inbox (seq SEQUENCE, queue text not null default 'shop', event text, refused text)",
            "create index if not exists inbox_waiting on inbox (queue, seq) where refused is null",
            "create table if not exists outbox (seq SEQUENCE, shop text not null, id text not null, kind text not null,"
                    + " letter text not null, attempts integer not null default 0, retry_at bigint not null default 0,"
                    + " sent timestamp, unique (shop, id))",
            "create index if not exists outbox_unsent on outbox (retry_at, seq) where sent is null");

    private final Connector connector;
    private final boolean isPooled;
    private @Nullable Connection connection;
    private boolean hasTables;

    private interface Connector {
        Connection connect() throws SQLException;
    }

    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private interface Call<T> {
        T on(PreparedStatement statement) throws SQLException;
    }

    /** Uses one connection to a URL such as {@code jdbc:sqlite:shop.db}, and opens another after a failure. */
    public Database(String url) {
        Properties defaults = new Properties();
        if (url.startsWith("jdbc:sqlite:")) {
            defaults.setProperty("busy_timeout", "30000");
            defaults.setProperty("journal_mode", "wal");
        } else if (url.startsWith("jdbc:postgresql:")) {
            defaults.setProperty("socketTimeout", "30");
        } else {
            throw new IllegalArgumentException("the URL of a database begins with jdbc:sqlite: or jdbc:postgresql:");
        }
        connector = () -> DriverManager.getConnection(url, defaults);
        isPooled = false;
    }

    /** Takes a connection from a pool for each statement. */
    public Database(DataSource pool) {
        connector = pool::getConnection;
        isPooled = true;
    }

    /** Returns the number of changed rows. */
    int update(String sql, Object... values) throws SQLException {
        return run(sql, values, PreparedStatement::executeUpdate);
    }

    <T> Optional<T> first(String sql, Reader<T> reader, Object... values) throws SQLException {
        return run(sql, values, statement -> {
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() ? Optional.of(reader.read(rows)) : Optional.empty();
            }
        });
    }

    private synchronized <T> T run(String sql, Object[] values, Call<T> call) throws SQLException {
        boolean staysOpen = false;
        try (PreparedStatement statement = connected().prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setObject(index + 1, values[index]);
            }
            T result = call.on(statement);
            staysOpen = !isPooled;
            return result;
        } finally {
            if (!staysOpen) {
                close();
            }
        }
    }

    private Connection connected() throws SQLException {
        Connection open = connection == null ? connector.connect() : connection;
        connection = open;
        open.setAutoCommit(true);
        if (!hasTables) {
            createTables(open);
            hasTables = true;
        }
        return open;
    }

    private static void createTables(Connection open) throws SQLException {
        boolean isSqlite = open.getMetaData().getDatabaseProductName().equals("SQLite");
        String sequence = isSqlite ? "integer primary key autoincrement" : "bigserial primary key";
        try (Statement statement = open.createStatement()) {
            if (!isSqlite && tablesExist(statement)) {
                return;
            }
            if (!isSqlite) { // PostgreSQL fails if two nodes create a table at the same moment
                open.setAutoCommit(false);
                statement.execute("select pg_advisory_xact_lock(hashtext('inbox and outbox'))");
            }
            for (String sql : SCHEMA) {
                statement.execute(sql.replace("SEQUENCE", sequence));
            }
            open.setAutoCommit(true); // this commits
        }
    }

    /* In PostgreSQL, even "create index if not exists" needs the owner of the table, and waits for all who write to it. */
    private static boolean tablesExist(Statement statement) throws SQLException {
        String sql =
                "select 1 where to_regclass('inbox_waiting') is not null and to_regclass('outbox_unsent') is not null";
        try (ResultSet rows = statement.executeQuery(sql)) {
            return rows.next();
        }
    }

    /** Closes the connection. A pool stays open. */
    @Override
    public synchronized void close() throws SQLException {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
