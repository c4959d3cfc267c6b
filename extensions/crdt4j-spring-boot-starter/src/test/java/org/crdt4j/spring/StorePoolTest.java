// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;

/** From which kinds of {@code DataSource} the store gets a pool of its own. The tests in extensions/checks/spring-jpa try its settings on PostgreSQL. */
final class StorePoolTest {

    @TempDir
    Path directory;

    private HikariDataSource pool(int size) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:sqlite:" + directory.resolve("shop.db"));
        pool.setMaximumPoolSize(size);
        return pool;
    }

    @Test
    void store_hasConnectionsWhileRequestsHoldAllOfTheirs() throws SQLException {
        try (HikariDataSource application = pool(2)) {
            application.setConnectionInitSql("create temp table session as select 7");
            List<Connection> ofRequests = List.of(application.getConnection(), application.getConnection());
            StorePool own = StorePool.beside(
                    new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(application)), 1, false);
            assertEquals(7, new JdbcTemplate(own.source()).queryForObject("select * from session", Integer.class));
            own.close();
            assertThrows(SQLException.class, own.source()::getConnection);
            assertFalse(application.isClosed());
            for (Connection connection : ofRequests) {
                connection.close(); // the pool would leave it open, and Windows could not delete the file
            }
        }
    }

    @Test
    void sourcesThatCannotBeCopied_areSharedWithAWarning() {
        try (HikariDataSource usual = pool(10);
                HikariDataSource single = pool(1)) {
            assertShared(single, 4, 1);
            assertShared(new IsolationLevelDataSourceRouter(), 4, 1);
            UserCredentialsDataSourceAdapter otherUser = new UserCredentialsDataSourceAdapter();
            otherUser.setTargetDataSource(usual);
            assertShared(otherUser, 4, 1);
            assertShared(usual, 0, 0);
            assertShared(new DriverManagerDataSource(), 4, 0);
        }
    }

    @Test
    void wrappedPool_isCopiedOnRequest_unlessTheWrapperLeadsElsewhere() {
        try (Warnings log = new Warnings();
                HikariDataSource application = pool(2)) {
            DataSource tracing = wrapper(application, application);
            try (StorePool pool = StorePool.beside(tracing, 1, true)) {
                assertTrue(pool.isCopy());
                log.assertCount(0, "");
            }
            assertSame(tracing, StorePool.beside(tracing, 1, false).source());
            log.assertCount(1, "unwrap-data-source=true");
            DataSource routing = wrapper(application, new DriverManagerDataSource("jdbc:sqlite::memory:"));
            assertSame(routing, StorePool.beside(routing, 1, true).source());
            log.assertCount(2, "Declare a Store bean");
            log.assertCount(2, "call inSchema");
        }
    }

    private static DataSource wrapper(DataSource pool, DataSource used) {
        return new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                return used.getConnection();
            }
        };
    }

    @Test
    void copy_hasTheMetersOfHikari() {
        try (HikariDataSource application = pool(10);
                StorePool pool = StorePool.beside(application, 3, false)) {
            MeterRegistry registry = new SimpleMeterRegistry();
            MeterBinder meters = new CrdtMetricsAutoConfiguration().crdt4jStorePoolMetrics(pool);
            meters.bindTo(registry);
            meters.bindTo(new SimpleMeterRegistry());
            assertEquals(
                    3,
                    registry.get("hikaricp.connections.max")
                            .tag("pool", "HikariPool-crdt4j")
                            .gauge()
                            .value());
        }
    }

    private static void assertShared(DataSource application, int size, int warnings) {
        try (Warnings log = new Warnings();
                StorePool pool = StorePool.beside(application, size, false)) {
            assertSame(application, pool.source());
            log.assertCount(warnings, "the spaces share the DataSource");
        }
    }
}
