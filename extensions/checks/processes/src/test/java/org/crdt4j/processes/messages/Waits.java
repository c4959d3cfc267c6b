// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Pauses, and waits that give up. The limit is only there to end a run that hangs, so it is far above what a busy machine needs. */
public final class Waits {
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private Waits() {}

    /** Lets the processes run for some time. */
    public static void pause(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    /** Returns whether a condition has become true within the limit. */
    public static boolean within(Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        for (long pause = 10; !condition.getAsBoolean(); pause = Math.min(2 * pause, 300)) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            pause(pause);
        }
        return true;
    }

    /** Waits for a condition, and throws if it does not become true. */
    public static void until(String what, BooleanSupplier condition) {
        if (!within(LIMIT, condition)) {
            throw new AssertionError("gave up waiting until " + what);
        }
    }
}
