// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Fills the heap in one thread, and frees it in another that allocates nothing. The filling thread could not keep the time itself: each failed
 * allocation of any thread causes full collections, and on a busy machine it waits for minutes behind those.
 */
final class GreedyRequest {

    private static final int LARGE_BLOCK = 128 * 1024;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long REFILL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_FILL_NANOS = TimeUnit.SECONDS.toNanos(4);

    private final Object[] blocks = new Object[1 << 16];
    private final boolean refills;
    private int taken;
    private volatile long lastLargeBlockAt = System.nanoTime();
    private volatile long fullAt;
    private volatile boolean isFull;
    private volatile boolean hasFailed;
    private volatile boolean isOver;

    GreedyRequest(boolean refills) {
        this.refills = refills;
    }

    /** Returns when the heap has been full for a time, and is free again. */
    void holdFor(long nanos) {
        Thread filler = new Thread(this::fill, "greedy");
        LockSupport.parkNanos(1); // the first call of a method of another class needs heap
        filler.start();
        while (!isDue(nanos)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        isOver = true;
        for (int index = 0; index < blocks.length; index++) {
            blocks[index] = null;
        }
        while (filler.isAlive()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /* Without an error so far, the filling thread may merely have had no processor, so it gets much more time. */
    private boolean isDue(long nanos) {
        long now = System.nanoTime();
        long longestFill = hasFailed ? LONGEST_FILL_NANOS : 4 * LONGEST_FILL_NANOS;
        return isFull ? now - fullAt >= nanos : now - lastLargeBlockAt >= nanos + longestFill;
    }

    private void fill() {
        for (int bytes = LARGE_BLOCK; bytes > 0; bytes /= 32) {
            takeBlocksOf(bytes);
        }
        fullAt = System.nanoTime();
        isFull = true;
        while (refills && !isOver) {
            takeBlocksOf(64);
            LockSupport.parkNanos(REFILL_NANOS);
        }
    }

    private void takeBlocksOf(int bytes) {
        try {
            while (!isOver && taken < blocks.length) {
                blocks[taken] = new byte[bytes];
                taken++;
                if (bytes == LARGE_BLOCK) {
                    lastLargeBlockAt = System.nanoTime();
                }
            }
        } catch (OutOfMemoryError expected) {
            hasFailed = true;
        }
    }
}
