// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps this process from starting threads for a time. It needs Linux and its {@code prlimit}. The limit on processes does not bind root, so this
 * limits the address space instead: the stacks of a child are so large that no further one fits, while the JVM still gets its other memory.
 */
final class ThreadLimit {

    /** The size of the stacks that a child must have. Only the pages that a thread touches take memory. */
    static final int STACK_MEGABYTES = 512;

    /* Threads may start while the limit is being set, and the JVM ends if it is above its limit. So the limit has room for 64 further stacks,
     * which the greedy request takes. Three quarters of a stack then remain for other memory. */
    private static final long SPARE_BYTES = (STACK_MEGABYTES * 64L + STACK_MEGABYTES * 3L / 4) << 20;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private ThreadLimit() {}

    /** Returns when the limit has held for a time, and is lifted again. A greedy request takes the place of each thread that ends meanwhile. */
    static void holdFor(long nanos) {
        Semaphore end = new Semaphore(0);
        setLimit(String.valueOf(usedBytes() + SPARE_BYTES));
        try {
            long start = System.nanoTime();
            do {
                takeAllThreads(end);
                LockSupport.parkNanos(POLL_NANOS);
            } while (System.nanoTime() - start < nanos);
        } finally {
            setLimit("unlimited");
            end.release(Integer.MAX_VALUE);
        }
    }

    private static void takeAllThreads(Semaphore end) {
        try {
            for (int started = 0; started < 1_000; started++) {
                new Thread(end::acquireUninterruptibly, "greedy").start();
            }
        } catch (OutOfMemoryError expected) {
            return;
        }
        throw new IllegalStateException("the limit does not keep threads from starting");
    }

    private static long usedBytes() {
        try {
            String line = Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(each -> each.startsWith("VmSize:"))
                    .findFirst()
                    .orElseThrow();
            return Long.parseLong(line.replaceAll("\\D", "")) << 10;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /* The thread with which the JDK waits for a process has a small stack of its own size, so it starts under the limit too. */
    private static void setLimit(String bytes) {
        String process = String.valueOf(ProcessHandle.current().pid());
        try {
            Process prlimit = new ProcessBuilder("prlimit", "--pid", process, "--as=" + bytes + ":")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (prlimit.waitFor() != 0) {
                throw new IllegalStateException("prlimit cannot set the address space to " + bytes);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupt);
        }
    }
}
