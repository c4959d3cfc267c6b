// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.crdt4j.spring.snippets.Prices;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The annotations at one instance, whose peer uses its cache directly. */
@Timeout(120)
final class CacheTest {

    private static final Map<String, Integer> DATABASE = new ConcurrentHashMap<>();
    private static ConfigurableApplicationContext application;
    private static GossipNode peer;
    private static CacheManager elsewhere;

    static class Stock {

        @Cacheable("stock")
        public Object read(String item, Supplier<Object> database) {
            return database.get();
        }

        @Cacheable(cacheNames = "stock", key = "#p0")
        public Object find(String item, Supplier<Object> database) {
            return database.get();
        }

        @Cacheable(cacheNames = "stock", key = "#p0")
        public CompletableFuture<String> findLater(String item, CompletableFuture<String> database) {
            return database;
        }

        @CachePut(cacheNames = "stock", key = "#p0")
        public Object write(String item, Supplier<Object> database) {
            return database.get();
        }
    }

    @EnableCaching
    static class Shop {

        @Bean
        Prices prices() {
            return new Prices(DATABASE);
        }

        @Bean
        Stock stock() {
            return new Stock();
        }
    }

    private final Stock stock = application.getBean(Stock.class);

    @BeforeAll
    static void start() {
        peer = GossipNode.builder(Replica.builder("peer").open()).start();
        elsewhere = new ReplicatedCacheManager(peer.replica(), name -> 100, name -> Duration.ofHours(1));
        application = Application.start(
                Shop.class,
                "crdt4j.cache.enabled=true",
                "crdt4j.cache.time-to-live-of.moment=0s",
                "crdt4j.node.seeds=" + peer.address());
    }

    @AfterAll
    static void stop() {
        application.close();
        peer.close();
        peer.replica().close();
    }

    /* returns when the application has heard of it */
    private static void evictElsewhere(String item) {
        Cache here = application.getBean(CacheManager.class).getCache("stock");
        here.get(item, () -> "old");
        assertNotNull(here.get(item));
        elsewhere.getCache("stock").evict(item);
        Application.await(() -> here.get(item) == null);
    }

    @Test
    void eviction_reachesAnInstanceThatWasCutOff() {
        Prices prices = application.getBean(Prices.class);
        DATABASE.put("milk", 1);
        assertEquals(1, prices.price("milk"));
        elsewhere.getCache("prices").get("milk", () -> 1);
        peer.links().cutAll();
        prices.change("milk", 2);
        assertEquals(2, prices.price("milk"));
        assertNotNull(elsewhere.getCache("prices").get("milk"));
        peer.links().healAll();
        Application.await(() -> elsewhere.getCache("prices").get("milk") == null);
    }

    @Test
    void load_isKeptAndDisturbsNoOtherInstance() {
        Replica replica = application.getBean(Replica.class);
        AtomicInteger events = new AtomicInteger();
        Object value = new Object();
        Supplier<Object> database = () -> events.get() == 0 ? value : "again";
        stock.find("first value, which announces the cache", () -> 1);
        var counting = replica.onChange("crdt4j/", change -> events.addAndGet(change.local() ? 1 : 0));
        assertSame(value, stock.read("tea", database));
        assertNull(stock.find("nothing", () -> null));
        counting.close();
        assertEquals(0, events.getAndIncrement());
        assertSame(value, stock.read("tea", database));
        assertNull(stock.find("nothing", () -> "again"));
    }

    @Test
    void put_isKeptAndInvalidatesTheOthersEvenAfterAFailedLoad() {
        elsewhere.getCache("stock").get("rice", () -> "old");
        assertThrows(
                IllegalStateException.class,
                () -> stock.find("rice", () -> {
                    throw new IllegalStateException();
                }));
        stock.write("rice", () -> "new");
        assertEquals("new", stock.find("rice", () -> "loaded"));
        Application.await(() -> elsewhere.getCache("stock").get("rice") == null);
    }

    @Test
    void callsThatRaceWithAnEviction_leaveNothing() {
        stock.find("salt", () -> {
            evictElsewhere("salt");
            return "stale";
        });
        assertEquals("fresh", stock.find("salt", () -> "fresh"));
        stock.write("salt", () -> {
            evictElsewhere("salt");
            return "overwritten";
        });
        assertEquals("latest", stock.find("salt", () -> "latest"));

        CompletableFuture<String> slow = new CompletableFuture<>();
        CompletableFuture<String> answer = stock.findLater("oil", slow);
        evictElsewhere("oil");
        CompletableFuture.runAsync(() -> slow.complete("stale")).join();
        assertEquals("stale", answer.join());
        assertEquals(
                "fresh",
                stock.findLater("oil", CompletableFuture.completedFuture("fresh"))
                        .join());
        assertEquals(
                "fresh",
                stock.findLater("oil", CompletableFuture.completedFuture("again"))
                        .join());
    }

    @Test
    void timeToLive_isSetByName() {
        Cache moment = application.getBean(CacheManager.class).getCache("moment");
        moment.put("key", "value");
        assertNull(moment.get("key"));
    }
}
