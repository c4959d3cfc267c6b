// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.spring.cache.ReplicatedCacheManager;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An instance with an empty storage uses its cache before it has reached a peer. */
@Tag("slow")
final class CacheBeforeDataTest {

    /** Has no seeds until the test adds one, and reads the cache even before the node starts. */
    static class Discovery {
        final List<String> seeds = new CopyOnWriteArrayList<>();

        @Bean
        GossipNodeCustomizer registry(CacheManager caches) {
            caches.getCache("hosts").get("registry", () -> "here");
            return node -> node.seedsFrom(() -> seeds);
        }
    }

    @TempDir
    Path directory;

    private ConfigurableApplicationContext startAndUseCaches() {
        ConfigurableApplicationContext application = Application.start(
                Discovery.class,
                "crdt4j.cache.enabled=true",
                "crdt4j.storage.directory=" + directory,
                "crdt4j.node.join-only=true",
                "crdt4j.node.start-without-data=true",
                "crdt4j.node.catch-up-timeout=0s");
        CacheManager caches = application.getBean(CacheManager.class);
        caches.getCache("rates").get("tax", () -> 19);
        caches.getCache("prices").put("milk", 2);
        caches.getCache("stock").clear();
        assertEquals(19, caches.getCache("rates").get("tax", () -> 0));
        assertEquals(4, caches.getCacheNames().size());
        return application;
    }

    @Test
    void storage_staysEmpty() {
        startAndUseCaches().close();
        try (Replica again = Replica.builder("crdt4j")
                .storage(DurableStorage.open(directory))
                .open()) {
            assertTrue(again.version().isEmpty(), "the cache has written before the data was there");
        }
    }

    @Test
    void namesAndEvictions_reachThePeerWithoutAFurtherCall() {
        try (Replica replica = Replica.builder("peer").open();
                GossipNode peer = GossipNode.builder(replica).start();
                ConfigurableApplicationContext application = startAndUseCaches()) {
            CacheManager elsewhere = new ReplicatedCacheManager(replica, name -> 100, name -> Duration.ofHours(1));
            Cache prices = elsewhere.getCache("prices");
            prices.get("milk", () -> 1);
            prices.get("tea", () -> 1);
            application.getBean(Discovery.class).seeds.add(peer.address().toString());
            Await.until("the eviction arrives", () -> prices.get("milk") == null);
            Await.until(
                    "the names arrive", () -> elsewhere.getCacheNames().containsAll(Set.of("hosts", "rates", "stock")));
            assertNotNull(prices.get("tea"));
        }
    }
}
