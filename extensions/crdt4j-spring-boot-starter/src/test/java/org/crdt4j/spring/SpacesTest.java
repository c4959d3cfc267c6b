// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.crdt4j.codec.Codec;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.history.SpaceHistory;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.crdt4j.spring.snippets.Carts;
import org.crdt4j.spring.snippets.Order;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with a database and spaces. */
final class SpacesTest {

    @TempDir
    static Path directory;

    private static ConfigurableApplicationContext application;

    /** Refuses connections once it is closed, as a pool does. */
    static final class Pool extends TransactionAwareDataSourceProxy implements AutoCloseable {
        private volatile boolean isClosed;

        Pool(String file) {
            super(new DriverManagerDataSource("jdbc:sqlite:" + directory.resolve(file) + "?busy_timeout=120000"));
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (isClosed) {
                throw new SQLException("the pool is closed");
            }
            return super.getConnection();
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    static class Shop {

        @Bean
        DisposableBean goodbye(Spaces spaces) {
            return () -> spaces.space("log").set("log").add("goodbye");
        }

        @Bean
        Pool pool(@Value("${file}") String file) {
            return new Pool(file);
        }
    }

    @BeforeAll
    static void start() throws SQLException {
        leaveRightsWithAnEarlierIdentity();
        application = Application.start(
                Shop.class,
                "file=shop.db",
                "crdt4j.spaces.enabled=true",
                "crdt4j.cache.enabled=true",
                "crdt4j.name=shop-1",
                "crdt4j.spaces.keep-history=true",
                "crdt4j.spaces.memory=8MB",
                "crdt4j.time-to-live.[basket]=30d",
                "crdt4j.spaces.take-over-expiry=guest/",
                "crdt4j.spaces.poll-every=50ms",
                "crdt4j.spaces.reclaim-rights-after-restore=true",
                "crdt4j.values.100=" + Order.class.getName());
    }

    private static void leaveRightsWithAnEarlierIdentity() throws SQLException {
        JdbcStore.of(new Pool("shop.db")).createSchema().close();
        try (Spaces earlier = reader()) {
            earlier.space("concert").boundedCounter("seats").increment(100);
            earlier.space("guest/1").set("basket").add("tea");
        }
        try (Connection connection = new Pool("shop.db").getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("delete from crdt_identity");
        }
    }

    @Test
    void rightsFromBeforeARestore_areTakenOver() {
        Spaces spaces = application.getBean(Spaces.class);
        assertEquals(
                100, spaces.space("concert").boundedCounter("seats").ownRights().intValue());
    }

    @Test
    void spaceFromBeforeTheTimeToLive_getsADeadline() {
        try (JdbcStore store = JdbcStore.of(new Pool("shop.db"))) {
            Application.await(() -> !store.marks("guest/1", "due/", "", 1).isEmpty());
        }
    }

    @AfterAll
    static void lastChangesOfBeans_areStoredBeforeThePoolCloses() {
        application.close();
        try (Spaces again = reader()) {
            assertEquals(Set.of("goodbye"), again.space("log").set("log").snapshot());
        }
    }

    private static Spaces reader() {
        return Spaces.builder("reader")
                .store(JdbcStore.of(new Pool("shop.db")))
                .codec(Codec.builder().register(Order.class, 100).build())
                .keepHistory()
                .open();
    }

    private static boolean hasHistoryWith(String setting) {
        try (ConfigurableApplicationContext context =
                Application.start(Shop.class, "file=history.db", "crdt4j.spaces.enabled=true", setting)) {
            SpaceHistory history = context.getBean(Spaces.class).space("plan").history();
            try {
                return history.latest().revision() == 0;
            } catch (IllegalStateException none) {
                return false;
            }
        }
    }

    @Test
    void history_staysOn_untilItIsStopped() {
        assertEquals(
                List.of(true, true, false),
                List.of(
                        hasHistoryWith("crdt4j.spaces.keep-history-for=90d"),
                        hasHistoryWith("crdt4j.spaces.keep-history=false"),
                        hasHistoryWith("crdt4j.spaces.stop-history=true")));
    }

    @Test
    void keepingAndStoppingTheHistory_failsTheStart() {
        RuntimeException failure = assertThrows(
                RuntimeException.class,
                () -> Application.start(
                        Shop.class,
                        "file=history.db",
                        "crdt4j.spaces.enabled=true",
                        "crdt4j.spaces.keep-history=true",
                        "crdt4j.spaces.stop-history=true"));
        String reason = NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
        assertTrue(reason.contains("stop-history contradicts"), reason);
    }

    @Test
    void onlySpaces_startNoReplicaAndNoNode() {
        assertEquals(Map.of(), application.getBeansOfType(Replica.class));
        assertEquals(Map.of(), application.getBeansOfType(GossipNode.class));
    }

    @Test
    void values_areStoredWithTheirHistoryAndCounted() throws Exception {
        Spaces spaces = application.getBean(Spaces.class);
        Order order = new Order("o-17", "milk", 2);
        new Carts(spaces).add(() -> "ann", order).get(1, TimeUnit.MINUTES);
        try (Spaces other = reader()) {
            assertEquals(
                    Map.of("o-17", order), other.space("user/ann").map("cart").snapshot());
        }
        assertEquals(
                "shop-1", spaces.space("user/ann").history().revisions(1).get(0).author());
        MeterRegistry registry = new SimpleMeterRegistry();
        new SpacesMeters(spaces, null).bindTo(registry);
        assertTrue(registry.get("crdt4j.spaces.loads").functionCounter().count() >= 1);
        assertEquals(1, registry.get("crdt4j.spaces.storing").gauge().value());
    }

    @Test
    void loadInATransaction_doesNotCommitIt() {
        Pool pool = application.getBean(Pool.class);
        JdbcTemplate sql = new JdbcTemplate(pool);
        sql.execute("create table payments (amount int)");
        new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult(transaction -> {
            sql.update("insert into payments values (7)");
            assertEquals(
                    0,
                    application
                            .getBean(Spaces.class)
                            .space("user/bob")
                            .set("cart")
                            .size());
            transaction.setRollbackOnly();
        });
        assertEquals(0, sql.queryForObject("select count(*) from payments", Integer.class));
    }

    @Test
    void cache_hearsOfEvictionsThroughTheDatabase() {
        Cache cache = application.getBean(CacheManager.class).getCache("prices");
        cache.get("milk", () -> 1);
        try (Spaces other = reader()) {
            new ReplicatedCacheManager(other.space("crdt4j/cache"), name -> 10, name -> Duration.ofHours(1))
                    .getCache("prices")
                    .evict("milk");
        }
        application.getBean(Spaces.class).space("crdt4j/cache").refresh();
        Application.await(() -> cache.get("milk") == null);
    }

    @Test
    void cache_usesTheDatabaseIfTheNodeIsTurnedOff() {
        assertCacheUsesTheDatabase("crdt4j.node.enabled=false");
    }

    @Test
    void cache_usesTheDatabaseIfTheNodeIsNotSetUp(@TempDir Path storage) {
        assertCacheUsesTheDatabase("crdt4j.storage.directory=" + storage);
    }

    @Test
    void cache_usesTheDatabaseAndANodeThatHasNoSeeds() {
        try (ConfigurableApplicationContext first = Application.start(
                EndpointsTest.Database.class,
                "crdt4j.spaces.enabled=true",
                "crdt4j.cache.enabled=true",
                "crdt4j.node.cluster=shop")) {
            first.getBean(CacheManager.class).getCache("prices").evict("milk");
            List<String> shared = List.of("crdt4j/cache/prices");
            assertEquals(
                    shared, first.getBean(Spaces.class).space("crdt4j/cache").names("", "", 2));
            assertEquals(shared, first.getBean(Replica.class).names("", "", 2));
        }
    }

    private static void assertCacheUsesTheDatabase(String setting) {
        try (ConfigurableApplicationContext alone = Application.start(
                EndpointsTest.Database.class, "crdt4j.spaces.enabled=true", "crdt4j.cache.enabled=true", setting)) {
            alone.getBean(CacheManager.class).getCache("prices").evict("milk");
            assertEquals(
                    List.of("crdt4j/cache/prices"),
                    alone.getBean(Spaces.class).space("crdt4j/cache").names("", "", 2));
        }
    }

    @Test
    void missingTables_endTheStartIfTheyMayNotBeCreated() {
        RuntimeException refusal = assertThrows(
                RuntimeException.class,
                () -> Application.start(
                        Shop.class,
                        "file=empty.db",
                        "crdt4j.spaces.enabled=true",
                        "crdt4j.spaces.create-schema=false"));
        assertTrue(refusal.getMessage().contains("createSchema"), refusal::getMessage);
    }
}
