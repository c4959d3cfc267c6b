// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class ShareTest {

    private final Share share = new Share(100);

    /* Returns when the thread is waiting for its bytes. */
    private Thread waitFor(long bytes) {
        return startAndAwaitBlocking(() -> share.take(bytes));
    }

    private static Thread startAndAwaitBlocking(Runnable code) {
        Thread thread = new Thread(code);
        thread.setDaemon(true);
        thread.start();
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
            assertTrue(thread.isAlive(), "the thread has not waited");
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void bytes_areTakenUpToTheCapacity() throws InterruptedException {
        assertFalse(share.tryTake(101));
        assertThrows(IllegalArgumentException.class, () -> share.take(101));
        assertTrue(share.tryTake(60));
        assertFalse(share.take(41, Duration.ZERO));
        assertTrue(share.take(40, Duration.ZERO));
        share.release(60);
        assertFalse(share.tryTake(61));
        assertTrue(share.tryTake(60));
    }

    @Test
    void waitingThreads_getTheirBytesInOrder() throws InterruptedException {
        share.take(50);
        Thread large = waitFor(100);
        Thread small = waitFor(10);
        share.release(50);
        large.join();
        assertTrue(small.isAlive());
        share.release(100);
        small.join();
        assertFalse(share.tryTake(91));
    }

    @Test
    void onlyTryTakeAndEmptyRequests_passAWaitingThread() throws InterruptedException {
        share.take(50);
        Thread large = waitFor(100);
        assertFalse(share.tryTakeInTurn(10));
        share.take(0);
        assertTrue(share.take(0, Duration.ZERO));
        assertTrue(share.tryTake(10));
        share.release(60);
        large.join();
    }

    @Test
    void threadThatGivesUp_makesWayForTheNextOne() throws InterruptedException {
        share.take(50);
        FutureTask<Boolean> interrupted = new FutureTask<>(() -> share.take(100, Duration.ofDays(1)));
        Thread large = startAndAwaitBlocking(interrupted);
        Thread small = waitFor(50);
        large.interrupt();
        small.join();
        share.release(100);
        assertTrue(share.tryTakeInTurn(100));
    }

    @Test
    void refusedCaller_isAskedToRetryOnceAfterTheWaitingThreadHasReleasedItsBytes() throws InterruptedException {
        AtomicInteger retries = new AtomicInteger();
        assertTrue(share.tryTakeInTurn(1, retries::incrementAndGet));
        Thread exclusive = waitFor(100);
        assertFalse(share.tryTakeInTurn(1, retries::incrementAndGet));
        share.release(1);
        exclusive.join();
        assertEquals(0, retries.get());
        share.release(100);
        assertEquals(1, retries.get());
        share.take(1);
        share.release(1);
        assertEquals(1, retries.get());
    }
}
