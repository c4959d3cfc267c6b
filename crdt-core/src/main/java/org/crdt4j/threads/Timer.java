// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.platform.VirtualMachine;
import org.jspecify.annotations.Nullable;

/**
 * The one thread that hands each {@link Scheduled} task to its pool when it is due, and repeats each {@link Retry}. It waits without heap. It
 * runs while any pool is open, since it could not be started in the lack of threads that it has to make up for. Thread-safe.
 */
final class Timer implements Runnable {

    static final Timer SHARED = new Timer();

    private static final String NAME = "crdt4j-timer";
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /* The monitor has no rank: any thread may take it, and nothing is called under it. */
    @GuardedBy("this")
    private final TreeSet<Scheduled> byTime = new TreeSet<>(Timer::compare);

    @GuardedBy("this")
    private long added;

    @GuardedBy("this")
    private @Nullable Retry retries;

    @GuardedBy("this")
    private long retryAt;

    @GuardedBy("this")
    private int openPools;

    @GuardedBy("this")
    private @Nullable Thread thread;

    private Timer() {}

    /* The first use of a class needs heap, so it has to come before the shortage. */
    static void prepare() {
        Shortage.prepare();
        LockSupport.unpark(null);
    }

    private static int compare(Scheduled one, Scheduled other) {
        return one.dueAt == other.dueAt ? Long.compare(one.number, other.number) : Long.signum(one.dueAt - other.dueAt);
    }

    /** Keeps the thread running until {@link #poolClosed}, or throws if it cannot be started. */
    synchronized void poolOpened() {
        requireThread();
        openPools++;
    }

    synchronized void poolClosed() {
        if (--openPools == 0) {
            LockSupport.unpark(thread);
        }
    }

    synchronized boolean hasOpenPools() {
        return openPools > 0;
    }

    /** Adds a task that is not waiting here, or throws and changes nothing. */
    synchronized void add(Scheduled task, long delayNanos) {
        if (!task.isCancelled()) {
            requireThread();
            task.dueAt = System.nanoTime() + delayNanos;
            task.number = ++added;
            byTime.add(task);
            if (byTime.first() == task) {
                LockSupport.unpark(thread);
            }
        }
    }

    synchronized void remove(Scheduled task) {
        if (byTime.remove(task) && byTime.isEmpty() && openPools == 0) {
            LockSupport.unpark(thread);
        }
    }

    synchronized void retry(Retry retry) {
        if (retries == null) {
            retryAt = System.nanoTime() + RETRY_NANOS;
            LockSupport.unpark(thread);
        }
        if (!retry.isWaiting) {
            retry.isWaiting = true;
            retry.next = retries;
            retries = retry;
        }
        try {
            requireThread();
        } catch (Throwable noThread) {
            // No pool is open. The retry waits for the next use of the timer.
        }
    }

    @GuardedBy("this")
    private void requireThread() {
        if (thread == null) {
            Thread created =
                    VirtualMachine.isAndroid() ? new Thread(this, NAME) : new Thread(null, this, NAME, 0, false);
            ThreadStarts.start(created, Timer.class.getClassLoader());
            thread = created;
        }
    }

    /* The handler is in a frame of its own, for the reason that Resumable gives. */
    @Override
    public void run() {
        while (true) {
            try {
                serve();
                return;
            } catch (Throwable failure) {
                Shortage.pause(0);
            }
        }
    }

    private void serve() {
        for (long nanos = 0; nanos >= 0; nanos = nanosToWait()) {
            boolean unused = Thread.interrupted(); // it would end each wait at once
            LockSupport.parkNanos(nanos);
            for (Scheduled task = takeDue(); task != null; task = takeDue()) {
                task.handOver.run();
            }
            repeatRetries();
        }
    }

    private synchronized @Nullable Scheduled takeDue() {
        Scheduled first = byTime.isEmpty() ? null : byTime.first();
        if (first == null || first.dueAt - System.nanoTime() > 0) {
            return null;
        }
        byTime.remove(first);
        return first;
    }

    private void repeatRetries() {
        Retry retry = takeRetries();
        while (retry != null) {
            Retry next = unlink(retry);
            try {
                retry.run();
            } catch (Throwable failure) {
                Workers.shared().taskFailed(failure, false);
            }
            retry = next;
        }
    }

    private synchronized @Nullable Retry takeRetries() {
        Retry due = retryAt - System.nanoTime() > 0 ? null : retries;
        if (due != null) {
            retries = null;
        }
        return due;
    }

    private synchronized @Nullable Retry unlink(Retry retry) {
        Retry next = retry.next;
        retry.next = null;
        retry.isWaiting = false;
        return next;
    }

    /* Returns -1 if the thread is to end. */
    private synchronized long nanosToWait() {
        if (openPools == 0 && retries == null && byTime.isEmpty()) {
            thread = null;
            return -1;
        }
        long now = System.nanoTime();
        long nanos = byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().dueAt - now;
        return Math.max(0, retries == null ? nanos : Math.min(nanos, retryAt - now));
    }
}
