// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A property does what it says, or the log has a warning. */
final class SettingsTest {

    private static Environment environment(Map<String, Object> variables, Map<String, Object> file) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
        environment.getPropertySources().addLast(new MapPropertySource("file", file));
        return environment;
    }

    @Test
    void prefixes_stayAsTheyWereWritten() {
        Environment environment = environment(
                Map.of("CRDT4J_TIMETOLIVE_DRAFT", "1d", "crdt4j.time-to-live.guest/", "2d"),
                Map.of(
                        "crdt4j.time-to-live[guest/]",
                        "9d",
                        "crdt4j.time-to-live.cart/",
                        "${days:3}d",
                        "crdt4j.timeToLive.cart:",
                        "4d",
                        "crdt4j.time-to-live.Log.",
                        "5d",
                        "crdt4j.time-to-live.[a/b]",
                        "6d",
                        "crdt4j.time-to-live.a_b.c",
                        "7d"));
        Map<String, Long> days = new HashMap<>();
        Binder.get(environment)
                .bindOrCreate("crdt4j", CrdtProperties.class)
                .timeToLiveIn(environment)
                .forEach((prefix, time) -> days.put(prefix, time.toDays()));
        assertEquals(
                Map.of("draft", 1L, "guest/", 2L, "cart/", 3L, "cart:", 4L, "Log.", 5L, "a/b", 6L, "a_b.c", 7L), days);
    }

    @Test
    void warnings_nameOnlyWhatHasNotItsEffect() {
        Environment environment = environment(
                Map.of(
                        "CRDT4J_NODE_JOINONLY",
                        "true",
                        "CRDT4J_NODE_JOIN_ONLY",
                        "true",
                        "CRDT4J_NODE_SEEDS_0",
                        "a:1",
                        "CRDT4J_NODE_SECRET",
                        "hidden",
                        "CRDT4J_TIMETOLIVE_CART",
                        "1d"),
                Map.of(
                        "crdt4j.node.catchUpTimeout",
                        "1s",
                        "crdt4j.node.seeds[1]",
                        "b:1",
                        "crdt4j.time-to-live.cart/",
                        "1d",
                        "crdt4j.editors",
                        "",
                        "crdt4j.node-cluster",
                        "shop",
                        "crdt4j.spaces.schema",
                        "shop",
                        "crdt4j.cache.enabled",
                        "false",
                        "spring.cache.type",
                        "none"));
        Set<String> warnings = SettingsCheck.warnings(environment, new DefaultListableBeanFactory());
        assertEquals(
                List.of("CRDT4J_NODE_SECRET", "CRDT4J_TIMETOLIVE_CART", "crdt4j.node-cluster", "crdt4j.spaces.schema"),
                warnings.stream().map(warning -> warning.split(" ", -1)[2]).toList());
        assertFalse(warnings.toString().contains("hidden"));
    }

    @Test
    void application_startsAndWarns() {
        try (Warnings log = new Warnings();
                ConfigurableApplicationContext application = Application.start(
                        StarterTest.Nothing.class,
                        Warnings.ON,
                        "spring.main.lazy-initialization=true",
                        "crdt4j.storage.dir=data",
                        "crdt4j.cache.enabled=true",
                        "crdt4j.cache.time-to-live-of.shop:rates=0s",
                        "spring.cache.cache-names=shop:rates",
                        "spring.cache.caffeine.spec=maximumSize=1")) {
            log.assertCount(1, "crdt4j.storage.dir is unknown");
            log.assertCount(1, "spring.cache.caffeine.spec is ignored");
            log.assertCount(0, "cache-names");
            log.assertCount(1, "reach no other instance");
            CacheManager caches = application.getBean(CacheManager.class);
            assertEquals(Set.of("shop:rates"), caches.getCacheNames());
            Cache rates = caches.getCache("shop:rates");
            rates.put(SimpleKey.EMPTY, 1);
            assertNull(rates.get(SimpleKey.EMPTY));
            log.assertCount(0, "cannot be grouped");
            rates.put(new SimpleKey(1, Locale.UK), 1);
            rates.put(Locale.US, 1);
            log.assertCount(1, "shop:rates cannot be grouped by their java.util.Locale");
        }
    }

    static class Discovery {

        @Bean
        GossipNodeCustomizer noPeersYet() {
            return node -> node.cluster("settings");
        }
    }

    @Test
    void nodeThatMayGetPeers_warnsOnlyWhenItEvictsAlone() {
        try (Warnings log = new Warnings();
                ConfigurableApplicationContext application =
                        Application.start(Discovery.class, Warnings.ON, "crdt4j.cache.enabled=true")) {
            log.assertCount(0, "reach no other instance");
            application.getBean(CacheManager.class).getCache("prices").evict("milk");
            Application.await(() -> log.count("reach no other instance") == 1);
        }
    }
}
