// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the failure of an attempt to the threads that have waited for it. In an outage, each of them would otherwise repeat the attempt in
 * turn, and the last one would wait for all these timeouts. Thread-safe.
 */
public final class SharedFailure {

    /* A new caller may take the lock before the waiters, so these must also notice a failure without it. */
    private static final long CHECK_MILLIS = 50;

    private volatile @Nullable Supplier<RuntimeException> last;

    /** Takes the lock under which attempts are made, or throws if an attempt fails meanwhile. An interrupt does not end the wait. */
    public void lockOrThrow(RankedLock lock) {
        Supplier<RuntimeException> before = last;
        boolean isInterrupted = false;
        try {
            for (boolean isLocked = false; !isLocked; ) {
                try {
                    isLocked = lock.tryLock(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (InterruptedException interruption) {
                    isInterrupted = true;
                }
                Supplier<RuntimeException> failure = last;
                if (failure != null && failure != before) {
                    if (isLocked) {
                        lock.unlock();
                    }
                    throw failure.get();
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Records that the attempt of the calling thread has failed, unless that thread was only interrupted.
     *
     * @param copies creates the exception for each waiter
     */
    public void failed(Supplier<RuntimeException> copies) {
        if (!Thread.currentThread().isInterrupted()) {
            last = copies;
        }
    }
}
