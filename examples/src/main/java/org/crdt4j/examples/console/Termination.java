// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.console;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command that runs as a service end cleanly on SIGTERM or Ctrl-C. Resources opened after this one in the same {@code try} are
 * closed before the process exits.
 */
public final class Termination implements AutoCloseable {

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch cleanedUp = new CountDownLatch(1);
    private final Thread hook = new Thread(this::terminate, "crdt-termination");
    private final long patienceNanos;

    private Termination(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    /**
     * Registers a shutdown hook.
     *
     * @return waits for the end of the process; must be closed last
     */
    public static Termination expected() {
        return expectedWithin(Duration.ofNanos(Long.MAX_VALUE));
    }

    /**
     * Registers a shutdown hook that lets the process exit after a time, even if its resources are not closed by then.
     *
     * @return waits for the end of the process; must be closed last
     */
    public static Termination expectedWithin(Duration patience) {
        var termination = new Termination(patience.toNanos());
        Runtime.getRuntime().addShutdownHook(termination.hook);
        return termination;
    }

    /* Runs in the shutdown hook; the process exits when this returns. */
    private void terminate() {
        requested.countDown();
        try {
            boolean unused = cleanedUp.await(patienceNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for SIGTERM or Ctrl-C, or until this thread is interrupted. */
    public void await() {
        try {
            requested.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        cleanedUp.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending, and the hook is running.
        }
    }
}
