// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The ways in which a greedy request takes all of the heap, and then fails. */
enum Shortage {
    /** The request ends at its first error, so other threads fail only if they allocate just then. */
    FREED_AT_ONCE(0, false),
    /** The request holds the heap for a second. Other threads share what their own garbage frees, so they fail in the middle of their work. */
    HELD(1_000, false),
    /** The request also takes whatever becomes free in that second, so even the handlers of errors find no heap. */
    HELD_AND_REFILLED(1_000, true);

    private static final int LARGEST_BLOCK = 128 * 1024;
    /* An allocation that takes longer has waited for the collector. */
    private static final long COLLECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static volatile Object[] taken;

    private final long nanos;
    private final boolean refills;

    Shortage(long millis, boolean refills) {
        this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        this.refills = refills;
    }

    /** Takes the heap of this process, and frees it again. */
    void cause() {
        holdFor(1, false); // the first call of a method of another class needs heap
        try {
            fill();
            holdFor(nanos, refills);
        } finally {
            taken = null;
        }
    }

    private static void holdFor(long nanos, boolean refills) {
        long start = System.nanoTime();
        do {
            LockSupport.parkNanos(Math.min(nanos, PAUSE_NANOS));
            if (refills) {
                fillWith(0, 1);
            }
        } while (System.nanoTime() - start < nanos);
    }

    private static void fill() {
        fillWith(LARGEST_BLOCK, Integer.MAX_VALUE);
        for (int bytes = LARGEST_BLOCK / 32; bytes > 0; bytes /= 32) {
            fillWith(bytes, 2);
        }
    }

    /* Each collection may free a few bytes of other threads, so that small blocks could go on for minutes without an error. */
    private static void fillWith(int bytes, int maxCollections) {
        try {
            for (int collections = 0; collections < maxCollections; ) {
                long start = System.nanoTime();
                taken = new Object[] {taken, new byte[bytes]};
                if (System.nanoTime() - start > COLLECTION_NANOS) {
                    collections++;
                }
            }
        } catch (OutOfMemoryError expected) {
            // No further block of this size fits.
        }
    }
}
