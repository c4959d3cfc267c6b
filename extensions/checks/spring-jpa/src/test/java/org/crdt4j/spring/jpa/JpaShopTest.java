// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.jpa;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.persistence.EntityManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spring.snippets.Order;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.SpringApplication;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Two instances of the shop on one PostgreSQL. It runs on Spring Boot 4, and in extensions/checks/spring-boot-3 on 3.5. */
@Tag("long")
@EnabledIf(value = "org.crdt4j.jdbc.testing.PostgresCluster#isInstalled", disabledReason = PostgresCluster.MISSING)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
@Tag("virtual")
final class JpaShopTest {

    private static final int CLIENTS = 50;
    private static final int ORDERS = 4;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static ConfigurableApplicationContext first;
    private static ConfigurableApplicationContext second;
    private static String database;

    @BeforeAll
    static void start() {
        database = PostgresCluster.shared().newSchema();
        PostgresCluster.execute(
                database,
                "create table product (name text primary key, cents int);"
                        + " insert into product select unnest(array['milk', 'tea', 'rice']), 10");
        first = instance();
        second = instance();
    }

    private static ConfigurableApplicationContext instance() {
        String security = "org.springframework.boot.autoconfigure.security.servlet.SecurityAutoConfiguration,"
                + "org.springframework.boot.actuate.autoconfigure.security.servlet.ManagementWebSecurityAutoConfiguration";
        return SpringApplication.run(
                JpaShop.class,
                "--spring.main.banner-mode=off",
                "--logging.level.root=error",
                "--spring.autoconfigure.exclude=" + security, // other tests on Spring Boot 3 bring it along
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--management.endpoints.web.exposure.include=caches,metrics",
                "--spring.datasource.url=" + database,
                "--crdt4j.values.100=" + Order.class.getName(),
                "--crdt4j.spaces.enabled=true",
                "--crdt4j.cache.non-transactional=tokens",
                "--crdt4j.cache.enabled=true");
    }

    @AfterAll
    static void stop() {
        Stream.of(first, second).filter(Objects::nonNull).forEach(ConfigurableApplicationContext::close);
    }

    private static String send(ConfigurableApplicationContext instance, String method, String path, String body) {
        URI address =
                URI.create("http://127.0.0.1:" + instance.getEnvironment().getProperty("local.server.port") + path);
        HttpRequest request = HttpRequest.newBuilder(address)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertEquals(2, answer.statusCode() / 100, answer::toString);
        return answer.body();
    }

    private static int price(ConfigurableApplicationContext instance, String item) {
        return Integer.parseInt(send(instance, "GET", "/price/" + item, ""));
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - end < 0, "the condition did not come true");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    @Test
    @org.junit.jupiter.api.Order(1)
    void fiftyClientsFromTheFirstSecond_getAllTheirOrdersConfirmed() throws Exception {
        List<Callable<Object>> clients = IntStream.range(0, CLIENTS)
                .mapToObj(client -> Executors.callable(() -> shop(client)))
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Object> client : threads.invokeAll(clients)) {
                client.get();
            }
        } finally {
            threads.shutdown();
        }
        for (int client = 0; client < CLIENTS; client++) {
            Space space = first.getBean(Spaces.class).space("user/" + client);
            space.refresh();
            assertEquals(ORDERS, space.map("cart").size());
        }
    }

    private static void shop(int client) {
        for (int order = 0; order < ORDERS; order++) {
            send(
                    (client + order) % 2 == 0 ? first : second,
                    "POST",
                    "/cart/" + client,
                    "{\"id\":\"o-" + order + "\",\"item\":\"milk\",\"amount\":1}");
        }
    }

    /** The stage "variants" of .ci/long sets the property. */
    @Test
    void requests_runOnVirtualThreads_ifThatIsEnabled() {
        String thread = send(first, "GET", "/thread", "");
        assertEquals(Boolean.getBoolean("spring.threads.virtual.enabled"), thread.startsWith("VirtualThread"), thread);
    }

    @Test
    void oldPersistenceContext_doesNotFillTheCache_butTheNextRequestDoes() {
        assertEquals("10", send(first, "GET", "/overtaken/tea", ""));
        assertEquals(11, price(first, "tea"));
        PostgresCluster.execute(database, "update product set cents = 0 where name = 'tea'");
        assertEquals(11, price(first, "tea"));
    }

    @Test
    void requestThatClearsACache_fillsItAgain_butOnlyForItselfIfItHasOlderEntities() {
        Catalog catalog = first.getBean(Catalog.class);

        assertEquals("milk 1", send(first, "POST", "/labels/milk?readFirst=false", ""));
        assertEquals("milk 1", catalog.label("milk"));

        assertEquals("milk 2", send(first, "POST", "/labels/milk?readFirst=true", ""));
        assertEquals("milk 3", catalog.label("milk"));
    }

    private static void inRequest(Runnable work) {
        first.getBean(JpaShop.class).work.set(work);
        send(first, "POST", "/run", "");
    }

    private static void inAnotherThread(Runnable work) {
        CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
    }

    private static Cache cache(String name) {
        return first.getBean(CacheManager.class).getCache(name);
    }

    @Test
    void requestWithOldEntities_keepsItsLoadsAcrossTransactions_butNotThoseOfOldSnapshotsOrRollbacks() {
        Cache cache = cache("import");
        TransactionTemplate transactions = first.getBean(TransactionTemplate.class);
        AtomicInteger loads = new AtomicInteger();
        IntSupplier row = () -> transactions.execute(status -> cache.get("tax", loads::incrementAndGet));
        inRequest(() -> {
            first.getBean(Products.class).findAll();
            inAnotherThread(cache::clear);
            assertEquals(List.of(1, 1), List.of(row.getAsInt(), row.getAsInt()));
            transactions.executeWithoutResult(status -> {
                inAnotherThread(cache::clear);
                assertEquals(2, row.getAsInt());
            });
            assertEquals(List.of(3, 3), List.of(row.getAsInt(), row.getAsInt()));
            inAnotherThread(() -> assertNull(cache.get("tax")));
            transactions.executeWithoutResult(status -> status.setRollbackOnly());
            assertEquals(4, row.getAsInt());
        });
        assertEquals(4, row.getAsInt());
    }

    @Test
    void requestWithoutEntities_sharesItsLoadsAfterAnEviction_unlessItsConnectionMayHaveASnapshot() {
        Cache cache = cache("quotes");
        inRequest(() -> {
            inAnotherThread(cache::clear);
            cache.get("new", () -> 1);
            Session session = first.getBean(EntityManager.class).unwrap(Session.class);
            session.doWork(connection -> connection.setAutoCommit(false));
            inAnotherThread(() -> cache.evict("old"));
            cache.get("old", () -> 1);
        });
        assertEquals(1, cache.get("new", Integer.class));
        assertNull(cache.get("old"));
    }

    @Test
    void requestWithOldEntities_sharesOnlyFromANewPersistenceContextOrInANonTransactionalCache() {
        Cache cache = cache("stock");
        TransactionTemplate separate = new TransactionTemplate(first.getBean(PlatformTransactionManager.class));
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        inRequest(() -> {
            first.getBean(Products.class).findAll();
            inAnotherThread(cache::clear);
            inAnotherThread(cache("tokens")::clear);
            separate.executeWithoutResult(outer -> separate.executeWithoutResult(inner -> cache.get("new", () -> 1)));
            cache.get("old", () -> 1);
            cache("tokens").get("bank", () -> 1);
        });
        assertEquals(1, cache.get("new", Integer.class));
        assertNull(cache.get("old"));
        assertEquals(1, cache("tokens").get("bank", Integer.class));
    }

    @Test
    void actuator_hasTheMetersOfBothPools() {
        String meter = send(first, "GET", "/actuator/metrics/hikaricp.connections.max", "");
        assertTrue(meter.contains("-crdt4j") && meter.contains("\"value\":14.0"), meter);
    }

    @Test
    void write_isSeenByItsTransaction_andByOthersAfterTheCommit() {
        Catalog catalog = first.getBean(Catalog.class);
        first.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            catalog.change("rice", 20);
            assertEquals(20, catalog.price("rice"));
            assertEquals(10, price(first, "rice"));
            assertEquals(10, price(second, "rice"));
            assertEquals(20, catalog.price("rice"));
        });
        assertEquals(20, price(first, "rice"));
        await(() -> price(second, "rice") == 20);
    }

    @Test
    void actuator_hasMeters_andClearsACacheThatOnlyTheOtherInstanceUses() {
        Cache rates = second.getBean(CacheManager.class).getCache("rates");
        rates.get("euro", () -> 1);
        assertTrue(send(second, "GET", "/actuator/metrics/cache.puts?tag=cache:rates", "")
                .contains("\"value\":1.0"));
        await(() -> send(first, "GET", "/actuator/caches", "").contains("rates"));
        send(first, "DELETE", "/actuator/caches", "");
        await(() -> rates.get("euro") == null);
    }
}
