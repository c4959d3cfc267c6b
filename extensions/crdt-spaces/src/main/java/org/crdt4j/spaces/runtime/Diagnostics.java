// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Counts and logs what happens to open spaces. Thread-safe. */
public final class Diagnostics {

    public static final Logger LOGGER = Logger.named("org.crdt4j.spaces");

    public final LongAdder loads = new LongAdder();
    public final LongAdder commits = new LongAdder();
    public final LongAdder snapshots = new LongAdder();
    public final LongAdder fences = new LongAdder();
    public final LongAdder losses = new LongAdder();
    public final AtomicLong failures = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private final AtomicLong overfills = new AtomicLong();
    private final AtomicLong failuresInARow = new AtomicLong();

    /* why the last commit or renewal failed */
    private volatile @Nullable Throwable writeFailure;
    private volatile Consumer<@Nullable Throwable> onWriteFailure = failure -> {};
    private volatile long lastCommitNanos = System.nanoTime();
    private volatile boolean isClosing;
    private volatile boolean isClosed;

    public void committed(boolean hasChanges) {
        lastCommitNanos = System.nanoTime();
        if (hasChanges) {
            commits.increment();
        }
        if (writeFailure != null) {
            writeFailure = null;
            failuresInARow.set(0);
            onWriteFailure.accept(null);
        }
    }

    /** Sets the listener that gets the first failure of a series of commits, and null when a commit succeeds again. It must not block. */
    public void onWriteFailure(Consumer<@Nullable Throwable> listener) {
        onWriteFailure = listener;
    }

    public void commitFailed(Throwable failure) {
        boolean isFirst = writeFailure == null;
        writeFailure = failure;
        if (isFirst) {
            onWriteFailure.accept(failure);
        }
        failed("changes cannot be stored now", failure);
    }

    public @Nullable Throwable writeFailure() {
        return writeFailure;
    }

    /**
     * Returns whether changes can be stored. The writer commits at least four times in a lease, so half a lease without a commit shows that
     * it is blocked, although nothing has failed yet.
     */
    public boolean isStoring(Duration lease) {
        return !isClosed && writeFailure == null && System.nanoTime() - lastCommitNanos < lease.toNanos() / 2;
    }

    /** Counts a failure, and logs the first, second, fourth and so on of a series. */
    public void failed(String problem, Throwable failure) {
        if (!isClosing) {
            failures.incrementAndGet();
            long count = failuresInARow.incrementAndGet();
            if (Long.bitCount(count) == 1) {
                try {
                    LOGGER.log(Level.WARNING, problem + "; it is tried again (failure " + count + ")", failure);
                } catch (RuntimeException
                        | Error unlogged) { // as when the heap is full; it is counted, and the caller must go on
                    failuresInARow.set(0);
                }
            }
        }
    }

    public void refused(String space, String reason) {
        if (Long.bitCount(refusals.incrementAndGet()) == 1) {
            LOGGER.log(Level.WARNING, "a change of space ''{0}'' cannot be taken yet: {1}", space, reason);
        }
    }

    public void overfull(long bytes, long budget) {
        if (Long.bitCount(overfills.incrementAndGet()) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "the spaces in use take {0} bytes, and memory(...) allows {1}: clients and editors cannot add to them now",
                    bytes,
                    budget);
        }
    }

    public void fenced(String reason) {
        fences.increment();
        if (!isClosed) {
            LOGGER.log(Level.WARNING, "this process continues under another identity: {0}", reason);
        }
    }

    public void ignoreFailures() {
        isClosing = true;
    }

    public void close() {
        isClosing = true;
        isClosed = true;
    }
}
