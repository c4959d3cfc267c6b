// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.store.SyncRules;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What readers wait for, and what not: a change is held up in the middle, and others read. */
class ReadersTest {

    private static final int MANY = 20_000;

    private final HeldUp heldUp = new HeldUp();
    private final Replica eu =
            Replica.builder("eu").id(ReplicaId.of(1)).storage(heldUp).open();
    private final Replica us = Replica.builder("us").id(ReplicaId.of(2)).open();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** A storage that takes its time, once it is told to. What it is given is appended while the replica is locked. */
    private static final class HeldUp implements Storage {

        private final CountDownLatch entered = new CountDownLatch(1);
        private final CountDownLatch go = new CountDownLatch(1);
        private volatile boolean slow;

        @Override
        public Optional<byte[]> loadSnapshot() {
            return Optional.empty();
        }

        @Override
        public List<byte[]> loadRecords() {
            return List.of();
        }

        @Override
        public void append(byte[] entry) {
            if (slow) {
                hold();
            }
        }

        void hold() {
            entered.countDown();
            try {
                assertTrue(go.await(2, TimeUnit.MINUTES));
            } catch (InterruptedException interruption) {
                throw new AssertionError(interruption);
            }
        }

        @Override
        public void replaceBy(byte[] snapshot) {}

        @Override
        public void close() {}
    }

    @BeforeEach
    void fill() {
        eu.set("tags").add("old");
        eu.set("many").add("old");
        eu.counter("sold").increment();
    }

    @AfterEach
    void stop() {
        heldUp.go.countDown();
        threads.shutdownNow();
    }

    /** Begins something, and returns when it is held up. */
    private Future<?> held(Runnable change) throws Exception {
        Future<?> changing = threads.submit(change);
        assertTrue(heldUp.entered.await(1, TimeUnit.MINUTES));
        return changing;
    }

    private static <R> R outcome(Future<R> future) throws Exception {
        return future.get(1, TimeUnit.MINUTES);
    }

    private <R> R read(Callable<R> query) throws Exception {
        return outcome(threads.submit(query));
    }

    private void goOn(Future<?> changing) throws Exception {
        assertFalse(changing.isDone());
        heldUp.go.countDown();
        outcome(changing);
    }

    @Test
    void changeThatTheStorageHoldsUp_letsAllRead() throws Exception {
        heldUp.slow = true;
        Future<?> changing = held(() -> eu.counter("sold").increment());
        assertEquals(2L, read(() -> eu.counter("sold").value()));
        assertTrue(read(() -> eu.set("tags").contains("old")));
        assertEquals(Set.of("old"), read(() -> eu.set("tags").snapshot()));
        assertEquals(Optional.empty(), read(() -> eu.map("never used").get("key")));
        goOn(changing);
    }

    @Test
    void updateOfAnObject_holdsUpItsOwnReadersAlone() throws Exception {
        Future<?> changing =
                held(() -> eu.object("tags", AddWinsSet.<String>type()).update(set -> {
                    set.add("left");
                    heldUp.hold();
                    set.add("right");
                }));
        Future<Set<Object>> reading = threads.submit(() -> eu.set("tags").snapshot());
        assertEquals(1L, read(() -> eu.counter("sold").value()));
        assertFalse(reading.isDone());
        goOn(changing);
        assertEquals(Set.of("old", "left", "right"), outcome(reading));
    }

    /* the test above would fail if readers looked at what is being changed */
    @Test
    void readerThatDoesNotWait_isCaught() throws Exception {
        SyncRules hasty = new SyncRules() {
            @Override
            public boolean waitForTheWhole() {
                return false;
            }
        };
        Replica open = Replica.builder("open").rules(hasty).open();
        open.set("tags").add("old");
        Future<?> changing =
                held(() -> open.object("tags", AddWinsSet.<String>type()).update(set -> {
                    set.add("left");
                    heldUp.hold();
                    set.add("right");
                }));
        assertEquals(Set.of("old", "left"), read(() -> open.set("tags").snapshot()), "half of it");
        goOn(changing);
    }

    @Test
    void largeStateOfAPeer_isSeenWhenItIsJoined() throws Exception {
        List<String> elements = new ArrayList<>();
        for (int number = 0; number < MANY; number++) {
            elements.add("element-" + number);
        }
        us.update(tx -> {
            tx.<String>set("many").addAll(elements);
            tx.counter("few").increment();
        });
        List<byte[]> messages = us.deltasSince(eu.version());
        heldUp.slow = true;
        Future<?> joining = held(() -> messages.forEach(eu::receive));
        assertEquals(Set.of("old"), read(() -> eu.set("many").snapshot()));
        assertEquals(1L, read(() -> eu.counter("sold").value()));
        Future<Integer> readingBoth = threads.submit(
                () -> eu.counter("few").value() == 1 ? eu.set("many").size() : 0);
        goOn(joining);
        assertEquals(MANY + 1, outcome(readingBoth), "what was changed together is seen together");
    }

    @Test
    void readerThatIsInterrupted_readsAndStaysInterrupted() throws Exception {
        Future<?> changing =
                held(() -> eu.object("tags", AddWinsSet.<String>type()).update(set -> heldUp.hold()));
        CountDownLatch interrupted = new CountDownLatch(1);
        Future<Boolean> reading = threads.submit(() -> {
            Thread.currentThread().interrupt();
            interrupted.countDown();
            return eu.set("tags").contains("old") && Thread.interrupted();
        });
        assertTrue(interrupted.await(1, TimeUnit.MINUTES));
        goOn(changing);
        assertTrue(outcome(reading));
    }
}
