// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.LONG;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.cache.Cached;
import org.crdt4j.spaces.cache.Confirmations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cache on its own, with what only a log like Kafka's needs of it. */
final class CacheTest {

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Map<String, BiConsumer<Value, Runnable>> loads = new ConcurrentHashMap<>();
    private final Cache<String, Value> cache = new Cache<>(new Cache.Limits(LONG, 3, 100, LONG), new Values());

    private final class Value extends Cached {
        final String key;
        volatile boolean stale;
        volatile boolean isBusy;
        volatile Runnable duringCheck = () -> {};
        volatile Runnable beforeLeaving = () -> {};

        Value(String key) {
            super(cache);
            this.key = key;
        }

        @Override
        protected boolean isStale() {
            duringCheck.run();
            return stale;
        }

        @Override
        protected void beforeUnloading() {
            beforeLeaving.run();
        }

        @Override
        protected boolean isConfirmed() {
            return !isBusy;
        }

        @Override
        protected CompletableFuture<?> confirmation() {
            events.add("drain " + key);
            isBusy = false;
            return CompletableFuture.completedFuture(null);
        }

        @Override
        protected void close() {
            events.add("close " + key);
        }
    }

    private final class Values implements Cache.Source<String, Value> {
        @Override
        public Value create(String key) {
            return new Value(key);
        }

        @Override
        public void load(Value value, Value before, Runnable admit) {
            value.resize(30);
            admit.run();
            loads.getOrDefault(value.key, (same, again) -> {}).accept(value, admit);
        }

        @Override
        public void replaced(Value before, Value after) {
            events.add("replace " + after.key);
        }

        @Override
        public RuntimeException full() {
            return new IllegalStateException("full");
        }

        @Override
        public RuntimeException closed() {
            return new IllegalStateException("closed");
        }
    }

    private void use(String keys) {
        keys.chars().forEach(key -> cache.release(cache.acquire(Character.toString(key))));
    }

    @Test
    void useThatClosingHasNotSeen_isRefused() {
        use("a");
        cache.peek("a").duringCheck = () -> assertTrue(cache.refuseUses());

        assertEquals(
                "closed",
                assertThrows(IllegalStateException.class, () -> cache.acquire("a"))
                        .getMessage());
        cache.close();
        assertEquals(List.of("close a"), events);
    }

    @Test
    void valueThatWasUsedAgain_isSpared() {
        use("abcad");

        assertEquals(List.of("close b"), events);
    }

    @Test
    void busyValue_isDrained_onlyIfNoOtherCanGo() {
        use("abc");
        cache.peek("a").isBusy = true;
        cache.peek("c").isBusy = true;
        use("d");
        assertEquals(List.of("close b"), events);
        cache.peek("d").isBusy = true;

        use("e");

        assertEquals(List.of("close b", "drain c", "close c"), events);
    }

    /** The ways in which a thread makes room. */
    private enum Way {
        TRIM,
        SHRINK,
        RELEASE,
        LOAD
    }

    private void makeRoom(Way way) {
        switch (way) {
            case TRIM -> cache.trim();
            case SHRINK -> cache.shrinkTo(100);
            case RELEASE -> cache.release(cache.acquireIfReady("c"));
            case LOAD -> use("d");
        }
    }

    /** Lets another thread work just when the first one is about to unload the value of a key. */
    private void whileUnloading(String key, Runnable work) {
        Value value = cache.peek(key);
        value.beforeLeaving = () -> {
            value.beforeLeaving = () -> {};
            done(CompletableFuture.runAsync(work, task -> new Thread(task).start()));
        };
    }

    @ParameterizedTest
    @EnumSource
    void roomThatAnotherThreadHasJustMade_isNotMadeAgain(Way way) {
        use("abc");
        cache.peek("a").resize(10);
        cache.peek("b").resize(65);
        Value chosenFirst = cache.peek("a");
        whileUnloading("a", cache::trim);

        makeRoom(way);

        assertEquals(List.of("close b"), events);
        assertSame(chosenFirst, cache.acquireIfReady("a"));
    }

    @ParameterizedTest
    @EnumSource(names = {"TRIM", "SHRINK", "RELEASE"})
    void lastValue_staysAboveTheBudget_whenTwoThreadsMakeRoom(Way way) {
        use("ac");
        cache.values().forEach(value -> value.resize(500));
        whileUnloading("a", cache::trim);

        makeRoom(way);

        assertEquals(List.of("close c"), events);
    }

    @Test
    void valueThatGrowsWhileItIsLoaded_displacesOthersAsItDoes_andMayExceedTheBudgetAlone() {
        use("ab");
        loads.put("c", (value, admit) -> {
            for (int bytes : new int[] {60, 500}) {
                value.resize(bytes);
                admit.run();
                events.add("c has " + bytes);
            }
        });

        use("c");
        cache.trim();

        assertEquals(List.of("close a", "c has 60", "close b", "c has 500"), events);
        assertEquals(500, cache.bytes());
    }

    @Test
    void loadsThatDoNotFitTogether_takeTurns() {
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        loads.put("a", (value, admit) -> {
            value.resize(90);
            done(mayEnd);
            admit.run();
        });
        CompletableFuture<Void> first = CompletableFuture.runAsync(() -> use("a"), task -> new Thread(task).start());
        until(() -> cache.bytes() == 90);
        CompletableFuture<Value> second =
                CompletableFuture.supplyAsync(() -> cache.acquire("b"), task -> new Thread(task).start());
        until(() -> cache.bytes() == 120);
        assertFalse(second.isDone());

        mayEnd.complete(null);
        done(CompletableFuture.allOf(first, second));

        assertEquals(List.of("close a"), events);
    }

    private void decodeInTurn(String key, int bytes, Runnable during) {
        loads.put(key, (value, admit) -> {
            value.resize(0);
            cache.decodeInTurn(key, value, bytes, () -> {
                events.add("decode " + key);
                during.run();
                value.resize(bytes);
            });
        });
    }

    private CompletableFuture<Value> acquireElsewhere(String key) {
        return CompletableFuture.supplyAsync(() -> cache.acquire(key), task -> new Thread(task).start());
    }

    @Test
    void decodedValueThatDoesNotFit_waitsOutsideTheBudget_whileSmallerOnesAreLoaded() {
        decodeInTurn("a", 60, () -> {});
        decodeInTurn("b", 60, () -> {});
        decodeInTurn("c", 10, () -> {});
        Value first = cache.acquire("a");
        CompletableFuture<Value> second = acquireElsewhere("b");
        until(() -> events.contains("close b"));

        Value small = cache.acquire("c");
        assertEquals(70, cache.bytes());
        assertFalse(second.isDone());

        cache.release(first);
        done(second.thenRun(() -> cache.release(small)));
        assertEquals(List.of("decode a", "decode b", "close b", "decode c", "close a", "decode b"), events);
    }

    @Test
    void valueThatDidNotFit_isDecodedAgainOnlyWhenItHasChanged() {
        decodeInTurn("a", 60, () -> {});
        decodeInTurn("b", 60, () -> {});
        Value first = cache.acquire("a");
        for (int attempt = 0; attempt < 2; attempt++) {
            Thread.currentThread().interrupt(); // ends the wait for room
            assertThrows(IllegalStateException.class, () -> use("b"));
            assertTrue(Thread.interrupted());
        }
        assertEquals(List.of("decode a", "decode b", "close b", "close b"), events);

        decodeInTurn("b", 40, () -> {});
        use("b");

        assertEquals(100, cache.bytes());
        cache.release(first);
    }

    /** A value that is decoded while the previous one leaves may be dropped and decoded again, so the test does not count the decodings. */
    @Test
    void valuesAboveTheBudget_areDecodedAndLoadedOneAtATime() {
        AtomicInteger decoding = new AtomicInteger();
        AtomicInteger begun = new AtomicInteger();
        List<CompletableFuture<Void>> uses = new ArrayList<>();
        for (String key : List.of("a", "b", "c")) {
            decodeInTurn(key, 500, () -> {
                assertEquals(1, decoding.incrementAndGet());
                assertTrue(cache.bytes() < 500, "another large value is loaded");
                decoding.decrementAndGet();
            });
            var decode = loads.get(key);
            loads.put(key, (value, admit) -> {
                begun.incrementAndGet();
                until(() -> begun.get() >= 3); // all three have room for their estimate
                decode.accept(value, admit);
            });
        }
        for (String key : List.of("a", "b", "c")) {
            uses.add(acquireElsewhere(key)
                    .thenAcceptAsync(
                            value -> {
                                until(() -> events.stream()
                                                .filter(event -> event.startsWith("close"))
                                                .count()
                                        >= 2);
                                assertEquals(List.of(value), cache.values());
                                cache.release(value);
                            },
                            task -> new Thread(task).start()));
        }

        done(CompletableFuture.allOf(uses.toArray(CompletableFuture<?>[]::new)));
    }

    @Test
    void staleValue_isClosedWhenItsLastUserLeaves_andSurvivesAFailedLoad() {
        Value before = cache.acquire("a");
        before.stale = true;
        loads.put("a", (value, admit) -> {
            loads.clear();
            throw new IllegalStateException("unreachable");
        });
        assertThrows(IllegalStateException.class, () -> use("a"));
        events.clear();

        use("a");
        assertEquals(List.of("replace a"), events);
        cache.release(before);

        assertEquals(List.of("replace a", "close a"), events);
        assertEquals(30, cache.bytes());
        assertNull(cache.acquireIfLoaded("b"));
    }

    @Test
    void futuresThatCallersGaveUp_doNotPileUp() {
        List<Runnable> completions = new ArrayList<>();
        Confirmations confirmations = new Confirmations(0, completions::add);
        CompletableFuture<Void> kept = confirmations.of(1);
        for (int number = 2; number <= 10_000; number++) {
            confirmations.of(number).cancel(false);
        }

        confirmations.confirm(10_000);
        completions.forEach(Runnable::run);

        assertTrue(kept.isDone());
        assertTrue(completions.size() < 100, "kept: " + completions.size());
    }
}
