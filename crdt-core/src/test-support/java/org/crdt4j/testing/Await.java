// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition that another thread or process makes true. */
public final class Await {
    /* Only a failing test reaches the limit, so it can allow for a very slow machine. */
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(5);

    private Await() {}

    /**
     * Returns when the condition holds. The test fails after two minutes, if its thread is interrupted, or if the condition throws.
     *
     * @param what the condition in words, for the message
     */
    public static void until(String what, Callable<Boolean> condition) {
        until(what, LIMIT, condition);
    }

    static void until(String what, Duration limit, Callable<Boolean> condition) {
        long start = System.nanoTime();
        while (!holds(what, condition)) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("The test was interrupted before " + what);
            }
            if (System.nanoTime() - start >= limit.toNanos()) {
                throw new AssertionError("After " + limit.toSeconds() + " s it is not true that " + what);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static boolean holds(String what, Callable<Boolean> condition) {
        try {
            return condition.call();
        } catch (Exception failure) {
            throw new AssertionError("The test cannot check whether " + what, failure);
        }
    }
}
