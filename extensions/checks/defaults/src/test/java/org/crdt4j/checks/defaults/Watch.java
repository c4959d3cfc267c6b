// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.defaults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Checks a condition twice a second. Many processes share the machine, so more frequent checks would slow them down. */
final class Watch {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private Watch() {}

    /** Returns when a condition holds, and fails if it does not within a limit. */
    static void until(String what, Duration limit, BooleanSupplier condition) throws InterruptedException {
        for (long start = System.nanoTime(); !condition.getAsBoolean(); pause()) {
            assertTrue(System.nanoTime() - start < limit.toNanos(), "gave up waiting until " + what);
        }
    }

    /** Fails unless a condition holds for the whole length of a fault. That takes real time, since the default timeouts are under test. */
    static void throughout(String what, Duration fault, BooleanSupplier condition) throws InterruptedException {
        for (long start = System.nanoTime(); System.nanoTime() - start < fault.toNanos(); pause()) {
            assertTrue(condition.getAsBoolean(), "during the fault it was not true that " + what);
        }
    }

    private static void pause() throws InterruptedException {
        LockSupport.parkNanos(INTERVAL.toNanos());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
