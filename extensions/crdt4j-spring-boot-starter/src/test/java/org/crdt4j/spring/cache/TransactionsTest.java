// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A cache inside Spring's transactions. The loaders return what a database would show to their caller. */
final class TransactionsTest {

    private final Replica dublin = Replica.builder("dublin").open();
    private final Replica madrid = Replica.builder("madrid").open();
    private final CacheManager caches = caches(dublin);
    private final CacheManager elsewhere = caches(madrid);
    private final Cache cache = caches.getCache("prices");

    /* The proxy takes the flag for read-only transactions, which SQLite refuses. */
    private final DataSourceTransactionManager manager = new DataSourceTransactionManager(
            new LazyConnectionDataSourceProxy(new DriverManagerDataSource("jdbc:sqlite::memory:")));

    TransactionsTest() {
        new SpringTransactions().postProcessBeforeInitialization(manager, "manager");
    }

    private static CacheManager caches(Replica replica) {
        return new ReplicatedCacheManager(List.of(replica), name -> 100, name -> Duration.ofHours(1), List.of("rates"));
    }

    private TransactionTemplate transactions(boolean isReadOnly) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setReadOnly(isReadOnly);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        return template;
    }

    private static <T> T inAnotherRequest(Supplier<T> code) {
        return CompletableFuture.supplyAsync(code, task -> new Thread(task).start())
                .orTimeout(2, TimeUnit.MINUTES)
                .join();
    }

    private void evictElsewhere(String name, Object key) {
        inAnotherRequest(() -> elsewhere.getCache(name).evictIfPresent(key));
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    @Test
    void loadOfAWritingTransaction_isSharedOnlyByItsCommit() {
        for (boolean commits : List.of(false, true)) {
            transactions(false).executeWithoutResult(status -> {
                cache.get("milk", () -> "written");
                assertEquals("written", cache.get("milk", () -> "loaded again"));
                assertNull(inAnotherRequest(() -> cache.get("milk")));
                if (!commits) {
                    status.setRollbackOnly();
                }
            });
            assertEquals(commits ? "written" : null, cache.get("milk", String.class));
        }
    }

    @Test
    void otherRequests_doNotJoinTheLoadOfAWritingTransaction() {
        CompletableFuture<String> slow = new CompletableFuture<>();
        CompletableFuture<String> own = transactions(false).execute(status -> {
            status.setRollbackOnly();
            return cache.retrieve("milk", () -> slow);
        });
        assertEquals("committed", inAnotherRequest(() -> cache.get("milk", () -> "committed")));
        slow.complete("rolled back");
        assertEquals("rolled back", own.join());
        assertEquals("committed", cache.get("milk", String.class));
    }

    @Test
    void rollbackToASavepoint_discardsTheLoads() {
        transactions(false).executeWithoutResult(status -> {
            Object savepoint = status.createSavepoint();
            cache.get("milk", () -> "rolled back");
            status.rollbackToSavepoint(savepoint);
        });
        assertNull(cache.get("milk"));
    }

    @Test
    void readOnlyTransaction_fillsTheCacheAtOnceAlsoOnANewThread() {
        cache.clear();
        inAnotherRequest(() -> transactions(true).execute(status -> {
            cache.get("milk", () -> 1);
            assertEquals(1, inAnotherRequest(() -> cache.get("milk", Integer.class)));
            return status;
        }));
        transactions(true).executeWithoutResult(status -> assertEquals(1, cache.get("milk", () -> 2)));
    }

    @Test
    void snapshotFromBeforeAnEviction_fillsNoCacheThatIsCreatedLater() {
        transactions(true).executeWithoutResult(status -> {
            evictElsewhere("stock", "milk");
            caches.getCache("stock").get("milk", () -> "old");
        });
        assertNull(caches.getCache("stock").get("milk"));
    }

    @Test
    void managerThatIsNoBean_fillsTheCacheButNotFromAnOldSnapshot() {
        manager.setTransactionExecutionListeners(List.of());
        transactions(true).executeWithoutResult(outer -> {
            transactions(false).executeWithoutResult(inner -> cache.evict("milk"));
            cache.get("milk", () -> "old");
        });
        transactions(true).executeWithoutResult(status -> cache.get("milk", () -> "new"));
        assertEquals("new", cache.get("milk", String.class));
    }

    @Test
    void loaderThatAsksForItsOwnKey_doesNotWaitForItself() {
        assertEquals("loaded", inAnotherRequest(() -> cache.get("milk", () -> cache.get("milk", () -> "loaded"))));
        assertEquals("loaded", cache.get("milk", String.class));
    }

    @Test
    void threadWithASessionOfABroker_fillsTheCache() {
        TransactionSynchronizationManager.bindResource("broker", "session");
        try {
            evictElsewhere("prices", "milk");
            cache.get("milk", () -> 1);
        } finally {
            TransactionSynchronizationManager.unbindResource("broker");
        }
        assertEquals(1, cache.get("milk", Integer.class));
    }

    @Test
    void putIfAbsent_hasOneWinner_alsoAfterAnEviction() {
        for (boolean evicts : List.of(false, true)) {
            transactions(false).executeWithoutResult(status -> {
                if (evicts) {
                    cache.evict("form");
                }
                assertNull(cache.putIfAbsent("form", "first"));
                assertEquals("first", cache.get("form", String.class));
                assertEquals(
                        "first",
                        inAnotherRequest(() -> transactions(false)
                                .execute(other ->
                                        cache.putIfAbsent("form", "second").get())));
            });
        }
        transactions(false).executeWithoutResult(status -> {
            cache.clear();
            assertNull(inAnotherRequest(() -> cache.putIfAbsent("form", "other")));
            assertEquals("other", cache.putIfAbsent("form", "late").get());
            assertEquals("other", cache.get("form", String.class));
        });
    }

    @Test
    void putIfAbsent_afterAnEviction_ignoresTheOldValueThatAnotherRequestHasCached() {
        for (boolean loads : List.of(false, true)) {
            transactions(false).executeWithoutResult(status -> {
                cache.evict("price");
                inAnotherRequest(() -> {
                    if (!loads) {
                        cache.put("price", "old");
                    }
                    return cache.get("price", () -> "old");
                });
                assertNull(cache.get("price"));
                assertNull(cache.putIfAbsent("price", "new"));
                assertEquals("new", cache.get("price", String.class));
                assertEquals(
                        "new",
                        inAnotherRequest(
                                () -> cache.putIfAbsent("price", "late").get()));
                status.setRollbackOnly();
            });
            assertNull(cache.get("price"));
        }
    }

    @Test
    void transactionWithMoreKeysThanFit_keepsCaching() {
        assertEquals(300, loadsInATransaction(row -> row / 4));
        cache.clear();
        int ofLoop = loadsInATransaction(row -> row % 120);
        assertTrue(ofLoop > 120 && ofLoop < 600, "loads: " + ofLoop);
    }

    private int loadsInATransaction(IntUnaryOperator keyOfRow) {
        AtomicInteger loads = new AtomicInteger();
        transactions(false)
                .executeWithoutResult(status ->
                        IntStream.range(0, 1_200).map(keyOfRow).forEach(key -> cache.get(key, loads::incrementAndGet)));
        return loads.get();
    }

    @Test
    void nonTransactionalCache_sharesValuesAtOnce_andRepeatsOnlyEvictions() {
        Cache rates = caches.getCache("rates");
        transactions(false).executeWithoutResult(status -> {
            evictElsewhere("rates", "euro");
            CompletableFuture<Integer> slow = new CompletableFuture<>();
            CompletableFuture<Integer> own = rates.retrieve("euro", () -> slow);
            CompletableFuture<Integer> joined = transactions(false)
                    .execute(other -> rates.retrieve("euro", () -> CompletableFuture.completedFuture(0)));
            slow.complete(1);
            assertEquals(List.of(1, 1), List.of(own.join(), joined.join()));
            rates.put("yen", 2);
            rates.evict("peso");
            inAnotherRequest(() -> rates.get("peso", () -> 3));
            status.setRollbackOnly();
        });
        assertEquals(1, rates.get("euro", Integer.class));
        assertEquals(2, rates.get("yen", Integer.class));
        assertNull(rates.get("peso"));
    }

    @Test
    @Tag("slow")
    void randomTransactions_readTheirWritesAndLeaveOthersTheCommittedValues() {
        for (int seed = 0; seed < Scale.of(10, 100); seed++) {
            cache.clear();
            new Story(seed).transaction(0);
        }
    }

    /** Transactions that suspend each other, on a table with snapshot isolation. */
    private final class Story {
        private final int[] table = new int[3];
        private final Random random;
        private final String seed;
        private int lastValue;

        Story(int seed) {
            random = new Random(seed * 7_919L);
            this.seed = "seed " + seed;
        }

        void transaction(int depth) {
            boolean isReadOnly = random.nextInt(3) == 0;
            transactions(isReadOnly).executeWithoutResult(status -> {
                int[] snapshot = table.clone();
                Map<Integer, Integer> writes = new HashMap<>();
                for (int step = 0; step < 8; step++) {
                    int key = random.nextInt(table.length);
                    int action = random.nextInt(6);
                    if (action == 0 && !isReadOnly) {
                        writes.put(key, ++lastValue);
                        List.<Runnable>of(() -> cache.evict(key), () -> cache.put(key, lastValue), cache::clear)
                                .get(random.nextInt(3))
                                .run();
                    } else if (action == 1 && depth < 2) {
                        transaction(depth + 1);
                    } else if (action == 2) {
                        table[key] = ++lastValue;
                        evictElsewhere("prices", key);
                    } else if (action == 3) {
                        readAsAnotherRequest(key);
                    } else {
                        int read = cache.get(key, () -> writes.getOrDefault(key, snapshot[key]));
                        assertTrue(
                                writes.containsKey(key)
                                        ? read == writes.get(key)
                                        : read == snapshot[key] || read == table[key],
                                seed);
                    }
                }
                if (random.nextBoolean()) {
                    status.setRollbackOnly();
                } else {
                    writes.forEach((key, value) -> table[key] = value);
                }
            });
            readAsAnotherRequest(random.nextInt(table.length));
        }

        private void readAsAnotherRequest(int key) {
            assertEquals(table[key], inAnotherRequest(() -> cache.get(key, () -> table[key])), seed);
        }
    }
}
