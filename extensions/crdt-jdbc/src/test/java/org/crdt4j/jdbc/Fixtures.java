// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Append;
import org.crdt4j.spaces.store.Store.Change;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.store.Store.Lease;
import org.crdt4j.testkit.store.StoreLaws;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.postgresql.ds.PGSimpleDataSource;

/** What the tests of this module share. Closes what it has opened, last first. */
final class Fixtures implements AutoCloseable {
    static final Duration LONG = Duration.ofHours(1);

    private static PostgresCluster copied;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** Returns the cluster for tests that copy theirs, which ends with the process. The shared one has thousands of files of other tests. */
    static synchronized PostgresCluster clusterToCopy() {
        if (copied == null) {
            copied = PostgresCluster.start("fsync=off");
        }
        return copied;
    }

    static void assumePostgres() {
        if (!PostgresCluster.isInstalled()) {
            System.err.println(PostgresCluster.MISSING);
        }
        Assumptions.assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
    }

    synchronized <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    HikariDataSource pool(String url, Consumer<HikariConfig> settings) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(5);
        config.setMinimumIdle(0);
        config.setConnectionTimeout(TimeUnit.MINUTES.toMillis(1));
        settings.accept(config);
        return closing(new HikariDataSource(config));
    }

    JdbcStore pooled(String url) {
        return closing(JdbcStore.of(pool(url, config -> {})).createSchema());
    }

    /** Returns a store that never stops listening, as one does whose pool takes a second to give a connection. */
    JdbcStore listening(String url) {
        return closing(JdbcStore.of(pool(url, config -> {}), source(url)).createSchema());
    }

    /** Returns a store that connects for each call, and so fails at once in an outage. */
    JdbcStore direct(String url) {
        return closing(JdbcStore.of(source(url)).createSchema());
    }

    static PGSimpleDataSource source(String url) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        return source;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static Head write(Lease lease, String space, String change) throws FencedException {
        return lease.append(List.of(new Append(space, 0, List.of(new Change("test", bytes(change))))))
                .get(space);
    }

    static List<String> changes(Store store, String space) {
        return store.read(space, 0).entries().stream()
                .map(entry -> new String(entry.data(), StandardCharsets.UTF_8))
                .toList();
    }

    static String value(String url, String sql) {
        try (Connection connection = DriverManager.getConnection(url);
                Session session = new Session(connection)) {
            return session.text(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        for (long start = System.nanoTime(); !condition.getAsBoolean(); LockSupport.parkNanos(5_000_000)) {
            assertTrue(System.nanoTime() - start < TimeUnit.MINUTES.toNanos(2), what);
        }
    }

    static <T> Future<T> inBackground(Callable<T> code) {
        FutureTask<T> task = new FutureTask<>(code);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    static Stream<DynamicTest> laws(Supplier<Store> stores) {
        StoreLaws laws = StoreLaws.of(stores);
        return laws.names().stream().map(name -> DynamicTest.dynamicTest(name, () -> laws.check(name)));
    }

    @Override
    public synchronized void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        }
    }
}
