// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/** A schema for one run, which is dropped afterwards: in the user's database, or in a private cluster that waits for the disk. */
final class Postgres implements AutoCloseable {

    /** The environment variable with the URL of a database to use instead of a private cluster. */
    static final String URL_VARIABLE = "CRDT_BENCH_JDBC";

    /* The driver logs a URL that it cannot parse. */
    private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");
    private static final int CONNECTIONS = 8;

    private final @Nullable PostgresCluster cluster;
    private final String url;
    private final String schema = "crdt_bench_" + UUID.randomUUID().toString().substring(0, 8);
    private final List<HikariDataSource> pools = new ArrayList<>();

    /** The pools of two processes. */
    final DataSource here;

    final DataSource there;

    Postgres(@Nullable String given) {
        cluster = given == null ? PostgresCluster.start("shared_buffers=256MB", "max_wal_size=4GB") : null;
        url = cluster == null ? String.valueOf(given) : cluster.newSchema();
        PostgresCluster.execute(url, "create schema " + schema);
        PostgresCluster.execute(url, PlainJdbc.table(schema));
        here = pool();
        there = pool();
    }

    static Postgres ofEnvironment() throws IOException {
        Optional<String> given =
                Optional.ofNullable(System.getenv(URL_VARIABLE)).filter(url -> !url.isEmpty());
        check(given);
        return new Postgres(given.orElse(null));
    }

    /**
     * Checks that there is a database to measure on.
     *
     * @param url the user's database; empty for a private cluster
     * @throws IOException if there is none; the message has no password
     */
    static void check(Optional<String> url) throws IOException {
        if (url.isEmpty()) {
            if (!PostgresCluster.isInstalled()) {
                throw new IOException("this needs PostgreSQL: install its server, or set " + URL_VARIABLE);
            }
            return;
        }
        DRIVER_LOG.setLevel(Level.OFF);
        Properties parts = url.get().matches("[^?]*[@;&=].*") ? null : Driver.parseURL(url.get(), null);
        if (parts == null) {
            throw new IOException(
                    URL_VARIABLE + " takes jdbc:postgresql://HOST:PORT/DATABASE?user=USER&password=PASSWORD");
        }
        try (Connection connection = DriverManager.getConnection(url.get())) {
            connection.getCatalog();
        } catch (SQLException failure) {
            String password = parts.getProperty("password", "");
            String reason = String.valueOf(failure.getMessage());
            throw new IOException("cannot connect to the database: "
                    + (password.isEmpty() ? reason : reason.replace(password, "***")));
        }
    }

    private DataSource pool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setSchema(schema);
        pool.setMaximumPoolSize(CONNECTIONS);
        pools.add(pool);
        return pool;
    }

    /** Returns a builder of spaces on one of the pools. */
    static SpacesBuilder spaces(DataSource pool) {
        return Spaces.builder("bench").store(JdbcStore.of(pool).createSchema());
    }

    @Override
    public void close() {
        pools.forEach(HikariDataSource::close);
        if (cluster == null) {
            PostgresCluster.execute(url, "drop schema " + schema + " cascade");
        } else {
            cluster.close();
        }
    }
}
