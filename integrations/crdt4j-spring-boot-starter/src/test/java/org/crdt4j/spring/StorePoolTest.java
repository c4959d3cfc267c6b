// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;

/** From which kinds of {@code DataSource} the store gets a pool of its own. The tests in checks/spring-jpa try its settings on PostgreSQL. */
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
            application.getConnection();
            application.getConnection();
            StorePool own = StorePool.beside(
                    new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(application)), 1);
            assertEquals(7, new JdbcTemplate(own.source()).queryForObject("select * from session", Integer.class));
            own.close();
            assertThrows(SQLException.class, own.source()::getConnection);
            assertFalse(application.isClosed());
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

    private static void assertShared(DataSource application, int size, int warnings) {
        try (Warnings log = new Warnings();
                StorePool pool = StorePool.beside(application, size)) {
            assertSame(application, pool.source());
            log.assertCount(warnings, "Declare a Store bean");
        }
    }
}
