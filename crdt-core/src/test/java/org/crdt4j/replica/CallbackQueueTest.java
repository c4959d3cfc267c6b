// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallbackQueueTest {

    private final Deque<Runnable> spare = new ArrayDeque<>();
    private final Deque<Runnable> network = new ArrayDeque<>();
    private final List<String> told = new ArrayList<>();
    private final Callers callers = new Callers();
    private long now;
    private final CallbackQueue callbacks =
            new CallbackQueue(() -> true, () -> now, callers, CallbackQueue.Merged.NOTHING);

    private final class Callers implements CallbackQueue.Callers {

        @Nullable
        Consumer<Runnable> node;

        @Override
        public @Nullable Consumer<Runnable> instead(boolean fromPeer) {
            return fromPeer ? node : null;
        }

        @Override
        public @Nullable Consumer<Runnable> next() {
            return node;
        }

        @Override
        public Consumer<Runnable> spare() {
            return spare::add;
        }
    }

    private void add(String call) {
        callbacks.add(() -> told.add(call));
    }

    @Test
    void callsThatAnotherThreadMakes_canBeWaitedFor() throws InterruptedException {
        callers.node = network::add;
        add("first");
        callbacks.deliver(true);
        assertFalse(callbacks.awaitCalls(1));
        network.remove().run();
        assertTrue(callbacks.awaitCalls(1));
        assertEquals(List.of("first"), told);
    }

    @Test
    void calls_areMadeInOrder() {
        add("first");
        add("second");
        callbacks.deliver(false);
        callbacks.deliver(false);
        assertEquals(List.of("first", "second"), told);
    }

    @Test
    void callThatACallAdds_comesAfterAllThatWereThere() {
        callbacks.add(() -> {
            add("third");
            callbacks.deliver(false);
            told.add("first");
        });
        add("second");
        callbacks.deliver(false);
        assertEquals(List.of("first", "second", "third"), told);
    }

    @Test
    void error_reachesNoCallerAndStopsNothing() {
        callbacks.add(() -> {
            throw new AssertionError("on purpose");
        });
        add("second");
        callbacks.deliver(false);
        assertEquals(List.of("second"), told);
    }

    @Test
    void changeOfAPeer_isToldByTheExecutorOfTheNetwork() {
        callers.node = network::add;
        add("first");
        callbacks.deliver(true);
        add("second");
        callbacks.deliver(false);
        assertEquals(List.of(), told, "the second one has to wait for the first");
        network.remove().run();
        assertEquals(List.of("first", "second"), told);
        add("third");
        callbacks.deliver(false);
        assertEquals(List.of("first", "second", "third"), told);
        assertTrue(network.isEmpty());
    }

    @Test
    void writer_leavesWhatOthersAddMeanwhileToTheNetworksExecutor() {
        callers.node = network::add;
        callbacks.add(() -> add("of another thread"));
        callbacks.deliver(false);
        assertEquals(List.of(), told);
        network.remove().run();
        assertEquals(List.of("of another thread"), told);
    }

    @Test
    void writerWithoutAnExecutor_worksForOthersForAMomentOnly() {
        Runnable[] endless = new Runnable[1];
        endless[0] = () -> {
            now += 60_000_000;
            told.add("call");
            callbacks.add(endless[0]);
        };
        callbacks.add(endless[0]);
        callbacks.deliver(false);
        assertEquals(3, told.size(), "its own one, and 100 ms of others");
        assertEquals(1, spare.size());
        spare.remove().run();
        assertEquals(103, told.size());
        assertEquals(1, spare.size(), "other tasks get their turn, then it goes on");
    }

    @Test
    void executorThatRefuses_isTriedAgainWithTheNextChange() {
        callers.node = task -> {
            throw new RejectedExecutionException("on purpose");
        };
        add("first");
        callbacks.deliver(true);
        assertEquals(List.of(), told);
        callers.node = network::add;
        add("second");
        callbacks.deliver(true);
        network.remove().run();
        assertEquals(List.of("first", "second"), told);
    }

    @Test
    void outboxOfAnApplicationThatDoesNotKeepUp_isFull() {
        callers.node = network::add;
        for (int call = 0; call < 10_000; call++) {
            assertFalse(callbacks.isFull());
            add("call");
            callbacks.deliver(true);
        }
        assertTrue(callbacks.isFull());
        while (!network.isEmpty()) {
            network.remove().run();
        }
        assertFalse(callbacks.isFull());
        assertEquals(10_000, told.size());
    }
}
