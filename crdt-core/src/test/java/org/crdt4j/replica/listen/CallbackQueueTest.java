// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class CallbackQueueTest {

    private final Deque<Runnable> spare = new ArrayDeque<>();
    private final Deque<Runnable> network = new ArrayDeque<>();
    private final List<String> told = new ArrayList<>();
    private Executor node;
    private Executor pool = spare::add;
    private long now;
    private final CallbackQueue callbacks = new ListenerQueue(() -> true, new Executors(), new NothingMerged(), null);

    private final class Executors implements ListenerQueue.Executors {

        @Override
        public Executor instead(boolean fromPeer) {
            return fromPeer ? node : null;
        }

        @Override
        public Executor given() {
            return node;
        }

        @Override
        public Executor spare() {
            return pool;
        }
    }

    private static final class NothingMerged implements ListenerQueue.Merged {

        @Override
        public boolean isEmpty() {
            return true;
        }

        @Override
        public Runnable next() {
            return null;
        }
    }

    private void change(boolean fromPeer, Runnable... calls) {
        List.of(calls).forEach(callbacks::add);
        assertTrue(callbacks.takeNewCalls());
        callbacks.deliver(fromPeer);
    }

    private Runnable tell(String call) {
        return () -> told.add(call);
    }

    /* returns when a change by another thread has returned */
    private void changeElsewhere(Runnable call) {
        CompletableFuture.runAsync(() -> change(false, call), task -> new Thread(task).start())
                .join();
    }

    @Test
    void callsThatAnotherThreadMakes_canBeWaitedFor() throws InterruptedException {
        node = network::add;
        change(true, tell("first"));
        assertFalse(callbacks.awaitCalls(1));
        network.remove().run();
        assertTrue(callbacks.awaitCalls(1));
        assertEquals(List.of("first"), told);
    }

    @Test
    void callsThatAStoppedNodeHasWaitedForInVain_areNotAwaitedAgain() {
        ListenerQueue queue = (ListenerQueue) callbacks;
        List<Boolean> areLeft = new ArrayList<>();
        node = network::add;
        Runnable stopsTheNode = () -> {
            node = null;
            queue.nodeStops();
            areLeft.add(queue.hasLeftCalls());
        };
        change(true, stopsTheNode, () -> areLeft.add(queue.hasLeftCalls()));

        network.remove().run();

        assertEquals(List.of(false, true), areLeft, "only calls that make progress are worth another wait");
    }

    @Test
    void callThatACallAdds_comesAfterAllThatWereThere_andBeforeTheWriterReturns() {
        Runnable first = () -> {
            change(false, tell("third"));
            told.add("first");
        };
        change(false, first, tell("second"));
        assertEquals(List.of("first", "second", "third"), told);
    }

    @Test
    void error_reachesNoCallerAndStopsNothing() {
        Runnable failing = () -> {
            throw new AssertionError("on purpose");
        };
        change(false, failing, tell("second"));
        assertEquals(List.of("second"), told);
    }

    @Test
    void changeOfAPeer_isToldByTheExecutorOfTheNetwork() {
        node = network::add;
        change(true, tell("first"));
        change(false, tell("second"));
        assertEquals(List.of(), told, "the second one has to wait for the first");
        network.remove().run();
        assertEquals(List.of("first", "second"), told);
        change(false, tell("third"));
        assertEquals(List.of("first", "second", "third"), told);
        assertTrue(network.isEmpty());
    }

    @Test
    void writer_leavesTheCallsOfAnotherWriterToTheNetworksExecutor() {
        node = network::add;
        change(false, () -> changeElsewhere(tell("of another thread")));
        assertEquals(List.of(), told);
        network.remove().run();
        assertEquals(List.of("of another thread"), told);
    }

    private void leaveCalls() {
        change(false, () -> {
            changeElsewhere(tell("second"));
            changeElsewhere(tell("third"));
            change(false, tell("fourth"));
        });
    }

    @Test
    void writerWithoutANode_neitherWaitsForABlockedListenerNorRunsThatOfAnotherWriter() {
        List<List<String>> madeByThePool = new ArrayList<>();
        pool = task -> {
            assertEquals(List.of(), told);
            CompletableFuture.runAsync(task, each -> new Thread(each).start()).join();
            madeByThePool.add(List.copyOf(told));
        };
        leaveCalls();
        assertEquals(List.of(List.of("second", "third", "fourth")), madeByThePool);
    }

    @Test
    void poolWithoutAFreeThread_stopsNoListener() {
        leaveCalls();
        change(false, tell("fifth"));
        assertEquals(List.of("second", "third", "fourth", "fifth"), told);
        spare.remove().run();
        assertEquals(4, told.size());
    }

    @Test
    void directExecutor_makesAnyNumberOfCallsInOneTask() {
        int[] tasks = {0};
        node = task -> {
            tasks[0]++;
            task.run();
        };
        change(true, Collections.nCopies(1_000, tell("call")).toArray(Runnable[]::new));
        assertEquals(1_000, told.size());
        assertEquals(1, tasks[0]);
    }

    @Test
    void writer_callsASinkForOthersForAMomentOnly() {
        CallbackQueue sink = new SinkQueue(() -> true, () -> now, spare::add, () -> false);
        Runnable[] endless = new Runnable[1];
        endless[0] = () -> {
            now += 60_000_000;
            told.add("call");
            sink.add(endless[0]);
        };
        sink.add(endless[0]);
        sink.deliver(false);
        assertEquals(3, told.size(), "its own one, and 100 ms of others");
        assertEquals(1, spare.size());
        spare.remove().run();
        assertEquals(103, told.size());
        assertEquals(1, spare.size(), "other tasks get their turn, then it goes on");
    }

    @Test
    void executorThatRefuses_isTriedAgainWithTheNextChange() {
        node = task -> {
            throw new RejectedExecutionException("on purpose");
        };
        change(true, tell("first"));
        assertEquals(List.of(), told);
        node = network::add;
        change(true, tell("second"));
        network.remove().run();
        assertEquals(List.of("first", "second"), told);
    }

    @Test
    void executorThatRefusesAfterStarting_leavesOneThreadDelivering() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        List<CompletableFuture<Void>> tasks = new ArrayList<>();
        node = task -> {
            tasks.add(CompletableFuture.runAsync(task, run -> new Thread(run).start()));
            started.join();
            throw new RejectedExecutionException("on purpose");
        };
        change(true, () -> {
            started.complete(null);
            released.join();
            told.add("first");
        });
        node = Runnable::run;
        change(true, tell("second"));
        released.complete(null);
        tasks.get(0).join();
        assertEquals(List.of("first", "second"), told);
    }

    /** Merged changes that a writer begins, after one more single call, just when the delivering thread asks for them. */
    private final class MergedMeanwhile implements ListenerQueue.Merged {

        final ListenerQueue queue = new ListenerQueue(() -> true, new Executors(), this, null);
        boolean isWriterDue;
        private boolean hasChanges;

        @Override
        public boolean isEmpty() {
            if (isWriterDue) {
                isWriterDue = false;
                queue.add(tell("single"));
                hasChanges = true;
            }
            return !hasChanges;
        }

        @Override
        public Runnable next() {
            hasChanges = false;
            return tell("merged");
        }
    }

    @Test
    void mergedCall_followsASingleOneThatWasAddedAtTheLastMoment() {
        node = Runnable::run;
        MergedMeanwhile merged = new MergedMeanwhile();
        merged.queue.add(() -> merged.isWriterDue = true);
        for (int change = 0; change < 2; change++) {
            assertTrue(merged.queue.takeNewCalls());
            merged.queue.deliver(true);
        }
        assertEquals(List.of("single", "merged"), told);
    }

    @Test
    void outboxOfAnApplicationThatDoesNotKeepUp_isFull() {
        node = network::add;
        for (int call = 0; call < 10_000; call++) {
            assertFalse(callbacks.isFull());
            change(true, tell("call"));
        }
        assertTrue(callbacks.isFull());
        while (!network.isEmpty()) {
            network.remove().run();
        }
        assertFalse(callbacks.isFull());
        assertEquals(10_000, told.size());
    }
}
