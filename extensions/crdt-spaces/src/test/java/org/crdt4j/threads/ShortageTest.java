// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.spaces.threads.Jobs;
import org.crdt4j.spaces.threads.SerialQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pools, queues and timers in a lack of heap or threads. */
@SuppressWarnings("try") // a refusal of threads only has to last for its block
final class ShortageTest {

    private static final String NAME = "shortage-test";

    private final ThreadFailure failure = new ThreadFailure("the test", "Run it again");
    private final Workers pool = new Workers(NAME, 2, failure);
    private final AtomicInteger runs = new AtomicInteger();
    private final CountDownLatch done = new CountDownLatch(1);

    @AfterEach
    void close() {
        pool.close();
    }

    private void failOnce() {
        if (runs.incrementAndGet() == 1) {
            throw new OutOfMemoryError("Java heap space");
        }
        done.countDown();
    }

    private void assertDoneAndNothingReported() throws InterruptedException {
        assertTrue(done.await(2, MINUTES));
        assertEquals(Optional.empty(), failure.get());
    }

    private Executor refusingOnce() {
        return task -> {
            if (runs.incrementAndGet() == 1) {
                throw new OutOfMemoryError("Java heap space");
            }
            pool.execute(task);
        };
    }

    @Test
    void aThreadThatCannotBeStartedIsTriedAgain_withoutAFurtherTask() throws Exception {
        try (var unused = ThreadStarts.refuse(NAME::equals)) {
            pool.execute(done::countDown);
            assertEquals(1, done.getCount());
        }
        assertDoneAndNothingReported();
    }

    @Test
    void aRepeatedTaskGoesOn() throws Exception {
        pool.repeat("counting", Duration.ofMillis(1), this::failOnce);
        assertDoneAndNothingReported();
    }

    @Test
    void aDelayedTaskRunsAgain() throws Exception {
        pool.after("counting", Duration.ofMillis(1), this::failOnce);
        assertDoneAndNothingReported();
    }

    @Test
    void aLoopIsCalledAgain() throws Exception {
        pool.loop("counting", this::failOnce);
        assertDoneAndNothingReported();
    }

    @Test
    void aQueueGetsItsTurnAlthoughTheExecutorLackedHeap() throws Exception {
        SerialQueue.on(refusingOnce()).execute(done::countDown);
        assertDoneAndNothingReported();
    }

    @Test
    void aJobRunsAlthoughTheExecutorLackedHeap() throws Exception {
        new Jobs(refusingOnce(), space -> done.countDown(), thrown -> {}).request("cart");
        assertDoneAndNothingReported();
    }

    @Test
    void aQueueIsRepairedBeforeItsNextTask_evenIfTheRepairLacksHeap() throws Exception {
        List<String> steps = new CopyOnWriteArrayList<>();
        SerialQueue queue = SerialQueue.on(pool, () -> {
            failOnce();
            steps.add("repair");
        });
        queue.execute(() -> {
            throw new CompletionException(new OutOfMemoryError());
        });
        queue.submit(() -> steps.add("next"), false).get(2, MINUTES);
        assertEquals(List.of("repair", "next"), steps);
        assertDoneAndNothingReported();
    }

    @Test
    void aShortageInATaskThatNobodyRepairsIsReported_andTheFirstFailureStays() throws Exception {
        SerialQueue queue = SerialQueue.on(pool);
        queue.execute(this::failOnce);
        queue.execute(() -> {
            throw new StackOverflowError();
        });
        queue.submit(() -> {}, false).get(2, MINUTES);
        assertEquals(
                Optional.of("a task of shortage-test failed with java.lang.OutOfMemoryError: Java heap space"),
                failure.get());
    }

    @Test
    void anotherErrorIsReported_andTheTaskIsStillRepeated() throws Exception {
        pool.repeat("counting", Duration.ofMillis(1), () -> {
            if (runs.incrementAndGet() == 1) {
                throw new NoClassDefFoundError("Counter");
            }
            done.countDown();
        });
        assertTrue(done.await(2, MINUTES));
        assertEquals(Optional.of("counting failed with java.lang.NoClassDefFoundError: Counter"), failure.get());
    }

    @Test
    void aFailedInitialisationIsNoPassingShortage() {
        assertFalse(Shortage.isCauseOf(new ExceptionInInitializerError(new OutOfMemoryError())));
        assertTrue(Shortage.isCauseOf(new InternalError(new OutOfMemoryError())));
    }

    @Test
    void closingCancelsDelays_butTimeoutsStillCome() throws Exception {
        pool.after("counting", Duration.ofDays(1), runs::incrementAndGet);
        CompletableFuture<String> late = pool.orTimeout(new CompletableFuture<>(), Duration.ofMillis(20));
        pool.close();
        assertEquals(List.of(), pool.scheduled());
        ExecutionException thrown = assertThrows(ExecutionException.class, () -> late.get(2, MINUTES));
        assertInstanceOf(TimeoutException.class, thrown.getCause());
        assertEquals(
                "late",
                pool.completeOnTimeout(new CompletableFuture<>(), "late", Duration.ZERO)
                        .get(2, MINUTES));
    }
}
