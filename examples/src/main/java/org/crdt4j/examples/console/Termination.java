// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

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
    void terminate() {
        requested.countDown();
        try {
            boolean _ = cleanedUp.await(patienceNanos, TimeUnit.NANOSECONDS);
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

    /**
     * Waits like {@link #await()}, or for the end of an input. Another thread reads it, since a signal does not end a read.
     *
     * @return the number of bytes in the input; empty if it has not ended
     * @throws IOException if it cannot be read
     */
    public OptionalLong awaitOrEndOf(InputStream in) throws IOException {
        AtomicLong bytes = new AtomicLong(-1);
        AtomicReference<IOException> failure = new AtomicReference<>();
        Thread reader = new Thread(
                () -> {
                    try {
                        bytes.set(in.transferTo(OutputStream.nullOutputStream()));
                    } catch (IOException e) {
                        failure.set(e);
                    } finally {
                        requested.countDown();
                    }
                },
                "crdt-input");
        reader.setDaemon(true);
        reader.start();
        await();
        IOException unreadable = failure.get();
        if (unreadable != null) {
            throw unreadable;
        }
        return bytes.get() < 0 ? OptionalLong.empty() : OptionalLong.of(bytes.get());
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
