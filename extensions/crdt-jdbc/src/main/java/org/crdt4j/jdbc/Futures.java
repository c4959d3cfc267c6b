// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for futures on the calling thread. A timeout then needs no other thread, which may be lacking. */
final class Futures {

    private Futures() {}

    /** Returns whether a future has completed in time, in any way. An interrupt does not end the wait, and stays set. */
    static boolean isDoneWithin(Future<?> future, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    future.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                    return true;
                } catch (ExecutionException | CancellationException failed) {
                    return true;
                } catch (TimeoutException late) {
                    return false;
                } catch (InterruptedException interruption) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
