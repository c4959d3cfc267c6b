// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** Two caches whose replicas exchange changes only when the test says so. */
final class EntriesTest {

    private final Replica dublin = Replica.builder("dublin").open();
    private final Replica madrid = Replica.builder("madrid").open();
    private final Cache here = cache(dublin);
    private final Cache there = cache(madrid);

    record Page(DayOfWeek day, List<Long> rows) {}

    record Name(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && name.text.equalsIgnoreCase(text);
        }

        @Override
        public int hashCode() {
            return text.length();
        }
    }

    private static int groupOf(Object key) {
        return KeyGroups.of(key, opaque -> {});
    }

    private static ReplicatedCacheManager manager(Replica replica) {
        return new ReplicatedCacheManager(replica, name -> 100, name -> Duration.ofHours(1));
    }

    private static Cache cache(Replica replica) {
        return manager(replica).getCache("prices");
    }

    private void exchange() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    @Test
    void equalKeysOfAnyClass_areEvictedAndOthersStay() {
        List<Supplier<Object>> keys = List.of(
                () -> 17L,
                () -> new Page(DayOfWeek.MONDAY, List.of(1L)),
                () -> new SimpleKey("ann", DayOfWeek.FRIDAY, null),
                () -> new SimpleKey((Object) new int[] {1, 2}),
                () -> Map.of("a", 1),
                () -> String.class);
        here.get("other", () -> "stays");
        for (Supplier<Object> key : keys) {
            here.get(key.get(), Object::new);
            assertNotNull(here.get(key.get()));
            there.evict(key.get());
            exchange();
            assertNull(here.get(key.get()), () -> key.get().toString());
        }
        here.get(new Name("ANN"), Object::new);
        there.evict(new Name("ann"));
        exchange();
        assertNull(here.get(new Name("ANN")));
        assertEquals("stays", here.get("other", String.class));
        there.clear();
        exchange();
        assertNull(here.get("other"));
    }

    /** Instances of different releases must agree. */
    @Test
    void groups_areTheSameInEveryProcess() {
        assertEquals(
                List.of(3021, 2170, 3230, 560),
                Stream.of("milk", DayOfWeek.MONDAY, new SimpleKey("ann", 7L), new Page(DayOfWeek.MONDAY, List.of(1L)))
                        .map(EntriesTest::groupOf)
                        .toList());
        assertNotEquals(groupOf(new SimpleKey("ann", 7L)), groupOf(new SimpleKey("ann", 8L)));
        assertNotEquals(groupOf(new Page(DayOfWeek.MONDAY, List.of())), groupOf(new Page(DayOfWeek.SUNDAY, List.of())));
    }

    @Test
    void concurrentPuts_invalidateEachOther() {
        here.put("milk", 1);
        there.put("milk", 2);
        assertEquals(1, here.get("milk", Integer.class));
        exchange();
        assertNull(here.get("milk"));
        assertNull(there.get("milk"));
    }

    @Test
    void putAfterAMissAndAnEviction_isDropped() {
        assertNull(here.get("milk"));
        there.evict("milk");
        exchange();
        here.put("milk", "stale");
        assertNull(here.get("milk"));
        here.put("milk", "fresh");
        assertEquals("fresh", here.get("milk", String.class));
    }

    @Test
    void callers_shareALoadButNotOneFromBeforeAnEviction() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        CompletableFuture<String> first = here.retrieve("milk", () -> slow);
        CompletableFuture<String> second = here.retrieve("milk", () -> CompletableFuture.completedFuture("unused"));
        here.evict("milk");
        assertEquals("fresh", here.get("milk", () -> "fresh"));
        slow.complete("stale");
        assertEquals(List.of("stale", "stale"), List.of(first.join(), second.join()));
        assertEquals("fresh", here.get("milk", String.class));
    }

    @Test
    void failedLoad_hasItsCauseAndIsTriedAgain() {
        IOException down = new IOException("down");
        assertSame(
                down,
                assertThrows(
                                Cache.ValueRetrievalException.class,
                                () -> here.get("milk", () -> {
                                    throw down;
                                }))
                        .getCause());
        assertEquals(1, here.get("milk", () -> 1));
    }

    @Test
    void putInATransaction_dropsWhatWasLoadedUntilItsEnd(@TempDir Path directory) {
        DataSource database = new DriverManagerDataSource("jdbc:sqlite:" + directory.resolve("shop.db"));
        new TransactionTemplate(new DataSourceTransactionManager(database)).executeWithoutResult(transaction -> {
            here.put("milk", "uncommitted");
            exchange();
            assertEquals("old", here.get("milk", () -> "old"));
            assertEquals("old", there.get("milk", () -> "old"));
        });
        exchange();
        assertNull(here.get("milk"));
        assertNull(there.get("milk"));
    }

    @Test
    void putAndEviction_spareTheOtherKeysOfTheirGroupHere() {
        assertEquals(groupOf("Aa"), groupOf("BB"));
        here.get("Aa", () -> {
            here.put("BB", 2);
            return 1;
        });
        here.put("BB", 3);
        here.evict("BB");
        assertEquals(1, here.get("Aa", Integer.class));
    }

    @Test
    void load_isDroppedHoweverManyEvictionsFollowThatOfItsKey() {
        here.get("milk", () -> {
            here.evict("milk");
            IntStream.range(0, Invalidations.RECENT_KEYS).forEach(here::evict);
            return "stale";
        });
        assertNull(here.get("milk"));
    }

    @Test
    void names_includeTheCachesThatOnlyOtherInstancesUse() {
        manager(madrid).getCache("read").get("milk", () -> 1);
        manager(madrid).getCache("written").put("milk", 1);
        exchange();
        assertEquals(Set.of("read", "written"), manager(dublin).getCacheNames());
    }

    @Test
    void meters_countAnInvalidatedEntryAsAMiss() {
        ReplicatedCacheManager manager = manager(dublin);
        MeterRegistry registry = new SimpleMeterRegistry();
        CacheMeters.bind(manager, registry);
        Cache later = manager.getCache("prices");
        later.get("milk", () -> 1);
        later.get("milk", () -> 1);
        there.evict("milk");
        exchange();
        later.get("milk", () -> 2);
        assertEquals(
                1,
                registry.get("cache.gets")
                        .tags("cache", "prices", "result", "hit")
                        .functionCounter()
                        .count());
        assertEquals(
                2,
                registry.get("cache.gets")
                        .tags("result", "miss")
                        .functionCounter()
                        .count());
        assertEquals(2, registry.get("cache.puts").functionCounter().count());
        assertEquals(1, registry.get("cache.evictions").functionCounter().count());
        assertEquals(1, registry.get("cache.size").gauge().value());
        assertEquals(2, later.get("milk", Integer.class));
    }

    @Test
    @Tag("slow")
    void memory_isBounded() {
        for (int key = 0; key < 3 * Invalidations.GROUPS; key++) {
            here.put(key, key);
        }
        com.github.benmanes.caffeine.cache.Cache<?, ?> values =
                (com.github.benmanes.caffeine.cache.Cache<?, ?>) here.getNativeCache();
        values.cleanUp();
        assertTrue(values.estimatedSize() <= 100);
        Map<Object, Set<Object>> tokens = dublin.multiMap("crdt4j/cache/prices").snapshot();
        assertTrue(tokens.values().stream().mapToInt(Set::size).sum() <= Invalidations.GROUPS);
    }
}
