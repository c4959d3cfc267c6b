// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.threads.Workers;

/**
 * Keeps the handlers of followers from taking the last connection of a pool that the spaces need too. Thread-safe.
 *
 * <p>A {@code DataSource} does not tell its size, nor whether it is the pool of the spaces. So this is found out by trying. One handler may
 * always run. A further one first takes its connection, and then runs only if its store still answers a query. Otherwise it gives the
 * connection back and waits. The handler that began last has thus shown that all of them leave a connection for the store.
 *
 * <p>There is one instance for the process, because the followers of several {@code Spaces} may share a pool.
 */
final class SpareConnection {

    static final SpareConnection OF_PROCESS = new SpareConnection();

    /* While a trial fails, the store has no connection. So trials are short, and a failed one is not repeated soon. */
    private static final Duration TRIAL = Duration.ofMillis(500);
    private static final long NANOS_BETWEEN_FAILED_TRIALS = TimeUnit.SECONDS.toNanos(5);

    private static final long LONGEST_WAIT_MILLIS = 1_000;

    @GuardedBy("this")
    private int handlers;

    @GuardedBy("this")
    private boolean isTrying;

    @GuardedBy("this")
    private long nextTrial = System.nanoTime();

    /**
     * Returns whether a handler may run on the connection that the caller holds. If so, the caller has to {@link #leave} afterwards.
     *
     * @param query asks the store of the handler's spaces
     */
    boolean enter(Runnable query) {
        synchronized (this) {
            if (!hasRoom()) {
                return false;
            } else if (handlers++ == 0) {
                return true;
            }
            isTrying = true;
        }
        boolean isSpare = false;
        try {
            isSpare = answers(query, TRIAL);
            return isSpare;
        } finally {
            endTrial(isSpare);
        }
    }

    @GuardedBy("this")
    private boolean hasRoom() {
        return handlers == 0 || (!isTrying && System.nanoTime() - nextTrial >= 0);
    }

    private synchronized void endTrial(boolean isSpare) {
        isTrying = false;
        if (!isSpare) {
            handlers--;
            nextTrial = System.nanoTime() + NANOS_BETWEEN_FAILED_TRIALS;
        }
        notifyAll();
    }

    synchronized void leave() {
        handlers--;
        notifyAll();
    }

    /** Waits a while for a chance to {@link #enter}, and returns whether there is one. The caller holds no connection. */
    synchronized boolean awaitRoom() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LONGEST_WAIT_MILLIS);
        while (!hasRoom() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return hasRoom();
    }

    /** Runs a query on another thread, and returns whether it has succeeded in time. */
    static boolean answers(Runnable query, Duration time) {
        CompletableFuture<Void> answer = CompletableFuture.runAsync(query, Workers.shared());
        return Futures.isDoneWithin(answer, time) && !answer.isCompletedExceptionally();
    }
}
