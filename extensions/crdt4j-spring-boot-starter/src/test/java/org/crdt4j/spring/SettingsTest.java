// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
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

    private static Set<String> warningsOf(Environment environment) {
        Set<String> warnings = new TreeSet<>(SettingsCheck.earlyWarnings(environment));
        warnings.addAll(SettingsCheck.warnings(environment, new DefaultListableBeanFactory()));
        return warnings;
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
        Set<String> warnings = warningsOf(environment);
        assertEquals(
                List.of("CRDT4J_NODE_SECRET", "CRDT4J_TIMETOLIVE_CART", "crdt4j.node-cluster", "crdt4j.spaces.schema"),
                warnings.stream().map(warning -> warning.split(" ", -1)[2]).toList());
        assertFalse(warnings.toString().contains("hidden"));
    }

    private static CrdtProperties propertiesOf(Environment environment) {
        return Binder.get(environment).bindOrCreate("crdt4j", CrdtProperties.class);
    }

    /** Each of the expected texts is part of one warning, and there are no others. */
    private static void assertDays(Environment environment, Map<String, Integer> expected, String... texts) {
        Map<String, Integer> days = new HashMap<>();
        propertiesOf(environment)
                .timeToLiveIn(environment)
                .forEach((prefix, time) -> days.put(prefix, (int) time.toDays()));
        assertEquals(expected, days);
        Set<String> warnings = warningsOf(environment);
        assertEquals(texts.length, warnings.size(), warnings::toString);
        for (String text : texts) {
            assertTrue(warnings.toString().contains(text), warnings::toString);
        }
    }

    @Test
    void settingsThatCanMeanOnePrefix_getTheLongerTime() {
        String both = "can mean the same prefix";
        for (String key : List.of(".cart/", "[cart/]", ".[cart/]")) {
            Map<String, Object> file = Map.of("crdt4j.time-to-live" + key, "2d");
            assertDays(
                    environment(Map.of("CRDT4J_TIMETOLIVE_CART", "30d"), file),
                    Map.of("cart", 30, "cart/", 30),
                    both,
                    "slash");
            assertDays(
                    environment(Map.of("CRDT4J_TIMETOLIVE_CART", "1d"), file),
                    Map.of("cart", 2, "cart/", 2),
                    both,
                    "slash");
            assertDays(environment(Map.of("CRDT4J_TIME_TO_LIVE_CART", "30d"), file), Map.of("cart/", 30), both);
        }
        Map<String, Object> file = Map.of("crdt4j.time-to-live.my/cart/", "2d");
        assertDays(environment(Map.of("CRDT4J_TIMETOLIVE_MY_CART", "30d"), file), Map.of("my/cart/", 30), both);
        for (String key : List.of("mycart", "my/cart")) {
            assertDays(
                    environment(Map.of("crdt4j.time-to-live." + key, "30d"), file),
                    Map.of(key, 30, "my/cart/", 30),
                    both);
        }
    }

    @Test
    void emptyVariable_affectsOnlyItsOwnKey() {
        String ignored = "is empty, and has no effect on";
        for (String variable : List.of("CRDT4J_TIMETOLIVE_CART", "CRDT4J_TIME_TO_LIVE_CART")) {
            Map<String, Object> empty = Map.of(variable, "");
            assertDays(environment(empty, Map.of("crdt4j.time-to-live.cart", "9d")), Map.of());
            for (String key : List.of(".cart/", "[cart/]", ".[cart/]")) {
                assertDays(
                        environment(empty, Map.of("crdt4j.time-to-live" + key, "30d")), Map.of("cart/", 30), ignored);
                assertDays(environment(empty, Map.of("crdt4j.time-to-live" + key, "")), Map.of());
            }
            assertDays(
                    environment(empty, Map.of("crdt4j.time-to-live.cart", "9d", "crdt4j.time-to-live.cart/", "30d")),
                    Map.of("cart/", 30),
                    ignored);
        }
    }

    @Test
    void settingsWithOneMeaning_keepTheirTimesWithoutAWarning() {
        for (String variable : List.of("CRDT4J_TIMETOLIVE_CART", "CRDT4J_TIME_TO_LIVE_CART")) {
            assertDays(
                    environment(Map.of(variable, "1d"), Map.of("crdt4j.time-to-live.cart", "9d")), Map.of("cart", 1));
        }
        assertDays(
                environment(Map.of(), Map.of("crdt4j.time-to-live[cart]", "9d", "crdt4j.time-to-live[cart/]", "1d")),
                Map.of("cart", 9, "cart/", 1));
        assertDays(environment(Map.of(), Map.of("crdt4j.time-to-live.cart/", "${DAYS:}")), Map.of());
        assertDays(
                environment(Map.of("crdt4j.time-to-live.cart/", ""), Map.of("crdt4j.time-to-live.cart/", "1d")),
                Map.of());
    }

    @Test
    void timesThatDeleteNothing_getAWarning() {
        assertDays(environment(Map.of("CRDT4J_TIME_TO_LIVE_CART", "1d"), Map.of()), Map.of(), "has no effect");
        assertDays(
                environment(Map.of(), Map.of("crdt4j.time-to-live.cart/*", "1d")), Map.of("cart/*", 1), "no pattern");
        try (Warnings log = new Warnings()) {
            Application.start(
                            StarterTest.Nothing.class,
                            Warnings.ON,
                            "crdt4j.node.enabled=false",
                            "crdt4j.time-to-live.cart/=1d")
                    .close();
            log.assertCount(1, "deletes nothing without a node");
        }
    }

    @Test
    void variablesOfPlaceholdersAndOfKubernetes_getNoWarning() {
        assertDays(
                environment(
                        Map.of("CRDT4J_KEY", "k", "CRDT4J_SPACES_URL", "u", "CRDT4J_TIME_TO_LIVE_ALL", "3d"),
                        Map.of(
                                "crdt4j.node.secrets",
                                "${KEY:${CRDT4J_KEY}}",
                                "spring.datasource.url",
                                "${crdt4j.spaces.url:}",
                                "crdt4j.time-to-live[cart/]",
                                "${CRDT4J_TIME_TO_LIVE_ALL}")),
                Map.of("cart/", 3));
        Map<String, Object> variables = new HashMap<>();
        for (String name : List.of("SERVICE_HOST", "SERVICE_PORT_GOSSIP", "PORT", "PORT_7400_TCP", "NODE_PORT")) {
            variables.put("CRDT4J_" + name, "1");
        }
        assertDays(environment(variables, Map.of()), Map.of(), "CRDT4J_NODE_PORT is unknown");
    }

    @Test
    void misspeltProperty_isNotExcusedByItsOwnPlaceholder() {
        assertDays(
                environment(Map.of(), Map.of("crdt4j.node.secret", "${CRDT4J_NODE_SECRET:}")),
                Map.of(),
                "crdt4j.node.secret is unknown");
    }

    @Test
    void variable_appliesToTheCacheWithItsLetters() {
        Environment environment = environment(
                Map.of(
                        "CRDT4J_CACHE_MAXIMUM_SIZE_OF_PRICES",
                        "1",
                        "CRDT4J_CACHE_MAXIMUMSIZEOF_USERPROFILES",
                        "2",
                        "CRDT4J_CACHE_MAXIMUMSIZEOF_SHOP_RATES",
                        "3"),
                Map.of("crdt4j.cache.maximum-size-of.shop:rates", "9", "crdt4j.cache.time-to-live-of.shop:rates", ""));
        CrdtProperties.Cache settings = propertiesOf(environment).cache();
        assertEquals(
                List.of(1L, 2L, 3L, 10_000L),
                Stream.of("prices", "userProfiles", "shop:rates", "stock")
                        .map(settings.sizesIn(environment)::applyAsLong)
                        .toList());
        assertEquals(settings.timeToLive(), settings.timesIn(environment).apply("shop:rates"));
        Environment negative = environment(Map.of("CRDT4J_CACHE_TIME_TO_LIVE_OF_PRICES", "-1s"), Map.of());
        assertThrows(IllegalArgumentException.class, () -> settings.timesIn(negative));
    }

    @Test
    void mistypedStorage_isRefusedFromAnySource_unlessThereIsADirectory() {
        for (String name : List.of(
                "CRDT4J_STORAGE_DIR",
                "CRDT4J_STORAGEDIRECTORY",
                "SPRING_CRDT4J_STORAGE_DIRECTORY",
                "crdt4j.storage",
                "crdt4j.storage.dir",
                "crdt4j.storage-directory")) {
            Map<String, Object> mistyped = Map.of(name, "data");
            Environment alone = name.contains(".") ? environment(Map.of(), mistyped) : environment(mistyped, Map.of());
            String message = assertThrows(SettingException.class, () -> SettingsCheck.refuseUnknown(alone))
                    .getMessage();
            assertTrue(message.contains(name), message);

            Environment stored = environment(mistyped, Map.of("crdt4j.storage.directory", "data"));
            SettingsCheck.refuseUnknown(stored);
            assertTrue(SettingsCheck.earlyWarnings(stored).toString().contains(name), name);
        }
    }

    @Test
    void namesOfOtherTools_stopNoStart() {
        Environment environment = environment(
                Map.of("CRDT4J_STORAGE_SERVICE_HOST", "10.0.0.1", "CRDT4J_STORAGE_PORT", "tcp://10.0.0.1:80"),
                Map.of("crdt4j.version", "3"));
        SettingsCheck.refuseUnknown(environment);
        assertEquals(1, SettingsCheck.earlyWarnings(environment).size());
    }

    @Test
    void application_startsAndWarns() {
        try (Warnings log = new Warnings();
                ConfigurableApplicationContext application = Application.start(
                        StarterTest.Nothing.class,
                        Warnings.ON,
                        "spring.main.lazy-initialization=true",
                        "crdt4j.cache.enabled=true",
                        "crdt4j.cache.time-to-live-of.shop:rates=0s",
                        "spring.cache.cache-names=shop:rates",
                        "spring.cache.caffeine.spec=maximumSize=1")) {
            log.assertCount(1, "spring.cache.caffeine.spec is ignored");
            log.assertCount(0, "cache-names");
            log.assertCount(1, "reach no other instance");
            CacheManager caches = application.getBean(CacheManager.class);
            assertEquals(Set.of("shop:rates"), caches.getCacheNames());
            Cache rates = caches.getCache("shop:rates");
            rates.put(SimpleKey.EMPTY, 1);
            assertNull(rates.get(SimpleKey.EMPTY));
            rates.get(Locale.UK, () -> 1);
            rates.clear();
            log.assertCount(0, "cannot be grouped");
            rates.put(new SimpleKey(1, Locale.UK), 1);
            rates.put(Locale.US, 1);
            log.assertCount(1, "shop:rates cannot be grouped by their java.util.Locale");
        }
    }

    static class OwnBeans {

        @Bean
        GossipNode node(Replica replica) {
            return GossipNode.builder(replica).start();
        }

        @Bean
        Spaces spaces() {
            return Spaces.builder("own").store(new MemoryStore()).open();
        }
    }

    @Test
    void propertiesOfReplacedBeansOrBelowSpring_getAWarning() {
        try (Warnings log = new Warnings()) {
            Application.start(
                            OwnBeans.class,
                            Warnings.ON,
                            "crdt4j.node.join-only=true",
                            "crdt4j.spaces.enabled=true",
                            "crdt4j.spaces.keep-history=true")
                    .close();
            log.assertCount(1, "crdt4j.node.join-only does not apply");
            log.assertCount(1, "crdt4j.spaces.keep-history does not apply");
            log.assertTotal(2);
        }
        Environment environment = environment(Map.of("SPRING_CRDT4J_NAME", "shop"), Map.of());
        assertTrue(warningsOf(environment).toString().contains("SPRING_CRDT4J_NAME has no effect"));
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
