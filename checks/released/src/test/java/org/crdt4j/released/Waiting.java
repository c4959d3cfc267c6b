// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for other threads, with a limit that only a fault reaches. */
final class Waiting {
    private static final long MINUTES = 2;

    private Waiting() {}

    static <T> T forResult(CompletableFuture<T> future) {
        return future.orTimeout(MINUTES, TimeUnit.MINUTES).join();
    }

    static void until(String what, BooleanSupplier condition) {
        if (!becomesTrue(condition)) {
            throw new AssertionError("gave up waiting for " + what);
        }
    }

    static void untilEqual(Object expected, Supplier<?> actual) {
        if (!becomesTrue(() -> Objects.equals(expected, actual.get()))) {
            throw new AssertionError("waited for " + expected + ", but it is " + actual.get());
        }
    }

    private static boolean becomesTrue(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
        return true;
    }
}
