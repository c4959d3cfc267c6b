// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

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
                    StorePool store = StorePool.beside(application, 1, false)) {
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

    private static int timeoutOf(DataSource pool) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return connection.getNetworkTimeout();
        }
    }

    @Test
    void login_isLimitedInTheCopy_unlessTheApplicationHasALimit() throws SQLException {
        for (String option : List.of("", "&socketTimeout=7")) {
            try (HikariDataSource byUrl = new HikariDataSource();
                    HikariDataSource byClass = new HikariDataSource()) {
                byUrl.setJdbcUrl(url + option);
                byClass.setDataSourceClassName("org.postgresql.ds.PGSimpleDataSource");
                byClass.addDataSourceProperty("url", url + option);
                for (HikariDataSource application : List.of(byUrl, byClass)) {
                    application.setMaximumPoolSize(1);
                    try (StorePool store = StorePool.beside(application, 1, false)) {
                        assertEquals(option.isEmpty() ? 30_000 : 7_000, timeoutOf(store.source()));
                        assertEquals(option.isEmpty() ? 0 : 7_000, timeoutOf(application));
                    }
                }
            }
        }
    }

    @Test
    void userWithoutAConnectionToSpare_sharesThePool() {
        PostgresCluster.execute(url, "create user cy password 'first' connection limit 1");
        try (HikariDataSource application = poolOf("cy")) {
            assertEquals("cy", ask(application, "select current_user"));
            try (StorePool store = StorePool.beside(application, 2, false)) {
                assertSame(application, store.source());
            }
        }
    }

    @Test
    void wrapperThatChoosesASchema_isNotBypassed() {
        PostgresCluster.execute(url, "create user di password 'first'; create schema tenant authorization di");
        try (HikariDataSource application = poolOf("di")) {
            DataSource wrapper = new DelegatingDataSource(application) {
                @Override
                public Connection getConnection() throws SQLException {
                    Connection connection = super.getConnection();
                    connection.setSchema("tenant");
                    return connection;
                }
            };
            assertSame(wrapper, StorePool.beside(wrapper, 1, true).source());
        }
    }

    @Test
    void ownStore_getsAWarningOnlyIfItMissesTheSchemaOfTheProperty() {
        DataSource source = new DriverManagerDataSource(url);
        String current = ask(source, "select current_schema()");
        assertEquals(1, warningsOfSchema(JdbcStore.of(source).createSchema(), "other"));
        assertEquals(1, warningsOfSchema(JdbcStore.of(source), "other"));
        assertEquals(0, warningsOfSchema(JdbcStore.of(source), current));
        assertEquals(0, warningsOfSchema(JdbcStore.of(source).inSchema(current), "other"));
    }

    private static long warningsOfSchema(JdbcStore store, String schema) {
        Logger log = Logger.getLogger("org.crdt4j.spring");
        List<String> lines = new CopyOnWriteArrayList<>();
        log.setLevel(Level.WARNING);
        log.setFilter(line -> !lines.add(line.getMessage()));
        try (AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext()) {
            Map<String, Object> properties = Map.of("crdt4j.spaces.enabled", "true", "crdt4j.spaces.schema", schema);
            application.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
            application.registerBean(JdbcStore.class, () -> store);
            application.register(CrdtAutoConfiguration.class);
            application.refresh();
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }
        return lines.stream()
                .filter(line -> line.contains("crdt4j.spaces.schema"))
                .count();
    }
}
