// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/** The database behind a JDBC URL. The URL may have a password, so no message repeats it. */
final class SqlDatabase implements AutoCloseable {

    static final String SQLITE = "jdbc:sqlite:";

    /* The driver logs a URL that it cannot parse. */
    private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");
    private static final int CONNECTIONS = 6;

    private final String url;
    private final String name;
    private final String password;
    private final @Nullable HikariDataSource pool;

    private SqlDatabase(String url, String name, String password, @Nullable HikariDataSource pool) {
        this.url = url;
        this.name = name;
        this.password = password;
        this.pool = pool;
    }

    /** Checks a URL, and does not connect yet. */
    static SqlDatabase at(String url) throws UsageException {
        if (url.startsWith(SQLITE)) {
            String file = url.substring(SQLITE.length());
            if (file.isEmpty() || file.startsWith(":") || file.startsWith("file:") || file.contains("?")) {
                throw new UsageException("the processes share SQLite through a plain file: " + SQLITE + "FILE");
            }
            return new SqlDatabase(url, "SQLite in " + file, "", null);
        }
        DRIVER_LOG.setLevel(Level.OFF);
        // A password in the wrong place would be taken for a part of the host or of the database's name.
        Properties parts = url.matches("[^?]*[@;&=].*") ? null : Driver.parseURL(url, null);
        if (parts == null) {
            throw new UsageException("--jdbc takes jdbc:postgresql://HOST:PORT/DATABASE?user=USER&password=PASSWORD or "
                    + SQLITE + "FILE");
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(CONNECTIONS);
        String name = "PostgreSQL at " + parts.getProperty("PGHOST") + ":" + parts.getProperty("PGPORT") + "/"
                + parts.getProperty("PGDBNAME");
        return new SqlDatabase(url, name, parts.getProperty("password", ""), pool);
    }

    /** Returns what the database is and where. */
    String name() {
        return name;
    }

    String url() {
        return url;
    }

    /** Returns a new store, and creates its tables if they are missing. */
    JdbcStore store() {
        return pool == null
                ? JdbcStore.file(Path.of(url.substring(SQLITE.length())))
                : JdbcStore.of(pool).createSchema();
    }

    /** Creates the tables, so that a database which cannot be used gives one message instead of four regions that fail. */
    void prepare() throws IOException {
        try {
            store().close();
        } catch (StoreException | IllegalStateException failure) {
            Throwable cause = failure.getCause();
            String reason = String.valueOf((cause == null ? failure : cause).getMessage());
            reason = password.isEmpty() ? reason : reason.replace(password, "***");
            throw new IOException(
                    "cannot use " + name + ": " + reason.lines().findFirst().orElse(""));
        }
    }

    @Override
    public void close() {
        if (pool != null) {
            pool.close();
        }
    }
}
