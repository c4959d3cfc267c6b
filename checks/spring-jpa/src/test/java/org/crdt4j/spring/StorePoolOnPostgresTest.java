// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.jdbc.core.JdbcTemplate;

/** The store's pool connects as the application's pool does. */
@Tag("long")
@EnabledIf(value = "org.crdt4j.jdbc.testing.PostgresCluster#isInstalled", disabledReason = PostgresCluster.MISSING)
final class StorePoolOnPostgresTest {

    private final String url = PostgresCluster.shared().newSchema();

    private HikariDataSource poolOf(String user) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url.substring(0, url.indexOf('?')));
        pool.setUsername(user);
        pool.setPassword("first");
        pool.setMaximumPoolSize(1);
        return pool;
    }

    private static String ask(DataSource pool, String query) {
        return new JdbcTemplate(pool).queryForObject(query, String.class);
    }

    @Test
    void settingsAndChangingCredentials_areThoseOfTheApplication() throws SQLException {
        PostgresCluster.execute(url, "create user ann password 'first'; create user bob password 'second'");
        try (HikariDataSource application = poolOf("ann")) {
            application.setSchema("shop");
            application.setConnectionInitSql("set lock_timeout = '7s'");
            application.addDataSourceProperty("ApplicationName", "till");
            try (Connection ofRequest = application.getConnection();
                    StorePool store = StorePool.beside(application, 1)) {
                assertEquals("shop", ask(store.source(), "show search_path"));
                assertEquals("7s", ask(store.source(), "show lock_timeout"));
                assertEquals("till", ask(store.source(), "show application_name"));
                assertEquals(ofRequest.getMetaData().getUserName(), ask(store.source(), "select current_user"));
                application.getHikariConfigMXBean().setUsername("bob");
                application.getHikariConfigMXBean().setPassword("second");
                assertEquals("bob", ask(store.source(), "select current_user"));
            }
        }
    }

    @Test
    void userWithoutAConnectionToSpare_sharesThePool() {
        PostgresCluster.execute(url, "create user cy password 'first' connection limit 1");
        try (HikariDataSource application = poolOf("cy")) {
            assertEquals("cy", ask(application, "select current_user"));
            try (StorePool store = StorePool.beside(application, 2)) {
                assertSame(application, store.source());
            }
        }
    }
}
