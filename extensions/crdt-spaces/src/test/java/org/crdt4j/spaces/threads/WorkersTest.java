// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.junit.jupiter.api.Test;

final class WorkersTest {

    @Test
    void tasksInTheApplicationDoNotCount_andTheLimitHoldsWhenTheyReturn() throws Exception {
        Workers workers = new Workers("test", 2, new ThreadFailure("the test", "Run it again"));
        CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        CountDownLatch blocked = new CountDownLatch(50);
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        AtomicInteger finished = new AtomicInteger();
        for (int task = 0; task < 50; task++) {
            workers.execute(() -> {
                ApplicationCode.run(() -> {
                    blocked.countDown();
                    mayReturn.join();
                });
                most.accumulateAndGet(running.incrementAndGet(), Math::max);
                LockSupport.parkNanos(1); // gives other tasks the chance to overlap
                running.decrementAndGet();
                finished.incrementAndGet();
            });
        }
        assertTrue(blocked.await(2, TimeUnit.MINUTES));
        CompletableFuture.runAsync(() -> {}, workers).get(2, TimeUnit.MINUTES);

        mayReturn.complete(null);
        workers.close();
        workers.awaitEnd(TimeUnit.MINUTES.toNanos(2));
        assertEquals(50, finished.get());
        assertTrue(most.get() <= 2, most + " tasks ran at once");
    }

    @Test
    void aClosedPoolStillRunsTasks() throws Exception {
        Workers workers = Workers.unlimited("test", new ThreadFailure("the test", "Run it again"));
        workers.close();
        assertEquals(
                "test",
                CompletableFuture.supplyAsync(() -> Thread.currentThread().getName(), workers)
                        .get(2, TimeUnit.MINUTES));
    }

    @Test
    void aWrongOrderOfLocksAndACallOfTheApplicationUnderALockFail() {
        RankedLock outer = new RankedLock(Rank.PRESENCE);
        RankedLock inner = new RankedLock(Rank.LEAF);
        inner.lock();
        try {
            assertThrows(AssertionError.class, outer::lock);
            assertThrows(AssertionError.class, new RankedLock(Rank.LEAF)::lock);
            assertThrows(AssertionError.class, () -> ApplicationCode.run(() -> {}));
        } finally {
            inner.unlock();
        }
        outer.lock();
        try {
            assertTrue(inner.tryLock());
            inner.unlock();
            RankedLock.checkMayTake(Rank.LEAF);
        } finally {
            outer.unlock();
        }
        assertEquals(1, ApplicationCode.call(() -> 1));
    }
}
