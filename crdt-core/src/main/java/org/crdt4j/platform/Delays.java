// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Timeouts and delayed tasks. A JVM runs them on the timer of {@link CompletableFuture}, and Android on one daemon thread of this class. */
public final class Delays {

    private Delays() {}

    /** Completes a future with a value unless it is complete before a timeout, and returns it. */
    public static <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, Duration timeout) {
        long nanos = TimeUnit.NANOSECONDS.convert(timeout);
        return VirtualMachine.isAndroid()
                ? OwnTimer.completeOnTimeout(future, value, nanos)
                : Jdk.completeOnTimeout(future, value, nanos);
    }

    /** Runs a short task after a delay. */
    public static void runAfter(Duration delay, Runnable task) {
        long nanos = TimeUnit.NANOSECONDS.convert(delay);
        if (VirtualMachine.isAndroid()) {
            var unused = OwnTimer.runAfter(nanos, task);
        } else {
            Jdk.runAfter(nanos, task);
        }
    }

    static final class OwnTimer {

        private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "crdt4j-delays");
            thread.setDaemon(true);
            return thread;
        });

        static {
            TIMER.setRemoveOnCancelPolicy(true);
        }

        private OwnTimer() {}

        static Future<?> runAfter(long nanos, Runnable task) {
            return TIMER.schedule(task, nanos, TimeUnit.NANOSECONDS);
        }

        static <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, long nanos) {
            Future<?> timeout = runAfter(nanos, () -> future.complete(value));
            var unused = future.whenComplete((result, failure) -> timeout.cancel(false));
            return future;
        }
    }
}
