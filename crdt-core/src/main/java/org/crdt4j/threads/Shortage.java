// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Recognises a lack of heap or threads, and waits for it to pass. Nothing here needs heap. */
public final class Shortage {

    private static final int MOST_CAUSES = 16;
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int MOST_DOUBLINGS = 5;

    private Shortage() {}

    /* The first use of a class needs heap, so it has to come before the shortage. */
    static void prepare() {
        boolean unused =
                isCauseOf(new IllegalStateException()) || Thread.currentThread().isInterrupted();
        long unusedNanos = pauseNanos(0) + System.nanoTime();
        LockSupport.parkNanos(0);
    }

    /**
     * Returns whether a failure is an {@link OutOfMemoryError}, or was caused by one. A {@link LinkageError} does not count, because a class that
     * could not be initialised stays unusable.
     */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && !(cause instanceof LinkageError) && depth < MOST_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    /** Waits before another attempt, from 50 ms to 1.6 s. The pause grows, since the work itself may be what fills the heap. */
    public static void pause(int earlierFailures) {
        long end = System.nanoTime() + pauseNanos(earlierFailures);
        for (long left = end - System.nanoTime();
                left > 0 && !Thread.currentThread().isInterrupted();
                left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Runs a step again and again while a shortage ends it. Only a thread of a pool may call this, since any other may be the one that holds the heap. */
    public static void outlast(Runnable step) {
        for (int failures = 0; ; failures++) {
            try {
                step.run();
                return;
            } catch (RuntimeException | Error failure) {
                rethrowOthers(failure);
                pause(failures);
            }
        }
    }

    /** Throws an unchecked failure again, unless a shortage has caused it. */
    public static void rethrowOthers(Throwable failure) {
        if (isCauseOf(failure)) {
            return;
        } else if (failure instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) failure;
    }

    /**
     * Runs an action when a future is done. The future would hide a shortage in that action.
     *
     * @param interrupted runs if an {@link Error} or a shortage has ended the action; it must need no heap
     */
    public static <T extends @Nullable Object> void whenDone(
            CompletableFuture<T> future,
            BiConsumer<? super T, ? super @Nullable Throwable> action,
            Runnable interrupted) {
        var unused = future.handle((result, thrown) -> {
            try {
                action.accept(result, thrown);
            } catch (RuntimeException | Error failure) {
                if (failure instanceof Error || isCauseOf(failure)) {
                    interrupted.run();
                }
                rethrowOthers(failure);
            }
            return true;
        });
    }

    static long pauseNanos(int earlierFailures) {
        return FIRST_PAUSE_NANOS << Math.min(earlierFailures, MOST_DOUBLINGS);
    }
}
