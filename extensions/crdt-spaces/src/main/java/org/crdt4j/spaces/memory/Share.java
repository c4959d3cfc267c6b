// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Deque;
import java.util.LinkedList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.crdt4j.threads.Retry;
import org.jspecify.annotations.Nullable;

/**
 * One share of the {@link HeapBudget}. Work takes bytes from it, and releases them when it ends. Threads that wait get their bytes in the order
 * of their arrival, so a large request is not starved by smaller ones that wait too. A request for 0 bytes always succeeds at once.
 *
 * <p>Thread-safe; no other lock is taken under its monitor.
 */
public final class Share {

    private static final class Waiter {
        final long bytes;
        final Runnable granted;

        Waiter(long bytes, Runnable granted) {
            this.bytes = bytes;
            this.granted = new Retry(granted);
        }
    }

    private final long capacity;

    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete") // an ArrayDeque that lacks the heap to grow loses its elements
    private final Deque<Waiter> waiters = new LinkedList<>();

    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete") // an ArrayDeque that lacks the heap to grow loses its elements
    private final Deque<Runnable> refused = new LinkedList<>();

    @GuardedBy("this")
    private long free;

    Share(long capacity) {
        this.capacity = Math.max(1, capacity);
        free = this.capacity;
    }

    /** Returns its size. Work that is larger asks for this many bytes, and so runs alone. */
    public long capacity() {
        return capacity;
    }

    /** Takes bytes if they are free now, even if threads are waiting for more. */
    public boolean tryTake(long bytes) {
        return bytes == 0 || takeIfFree(bytes);
    }

    /** Takes bytes if they are free now and no thread is waiting. */
    public synchronized boolean tryTakeInTurn(long bytes) {
        return bytes == 0 || (waiters.isEmpty() && takeIfFree(bytes));
    }

    /**
     * Like the other form, for a caller that must not block.
     *
     * @param retry after a refusal, it is called once when bytes are free and no thread is waiting; it must only add a task to a queue
     */
    public synchronized boolean tryTakeInTurn(long bytes, Runnable retry) {
        boolean isTaken = tryTakeInTurn(bytes);
        if (!isTaken) {
            refused.add(new Retry(retry));
        }
        return isTaken;
    }

    /** Waits for bytes, and takes them. An interrupt does not end the wait. */
    public void take(long bytes) {
        Semaphore granted = new Semaphore(0);
        Waiter waiter = new Waiter(bytes, granted::release);
        if (!takeOrEnqueue(waiter)) {
            try {
                granted.acquireUninterruptibly();
            } catch (Error noHeap) {
                giveUp(waiter);
                throw noHeap;
            }
        }
    }

    /**
     * Takes bytes when it is their turn, for a caller that must not block.
     *
     * @param granted is called once the bytes are taken, which may be within this call; it must only add a task to a queue
     */
    public void takeLater(long bytes, Runnable granted) {
        Waiter waiter = new Waiter(bytes, granted);
        if (takeOrEnqueue(waiter)) {
            waiter.granted.run();
        }
    }

    /** Waits for bytes for a limited time, and returns whether it has taken them. */
    public boolean take(long bytes, Duration patience) throws InterruptedException {
        if (bytes == 0) {
            return true;
        }
        Semaphore granted = new Semaphore(0);
        Waiter waiter = new Waiter(bytes, granted::release);
        if (takeOrEnqueue(waiter)) {
            granted.release();
        }
        boolean isTaken = false;
        try {
            isTaken = granted.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS);
            return isTaken;
        } finally {
            if (!isTaken) {
                giveUp(waiter);
            }
        }
    }

    /** Gives back bytes that were taken. This needs no heap. */
    public void release(long bytes) {
        if (bytes > 0) {
            grant(bytes);
        }
    }

    private synchronized boolean takeIfFree(long bytes) {
        if (bytes > free) {
            return false;
        }
        free -= bytes;
        return true;
    }

    private synchronized boolean takeOrEnqueue(Waiter waiter) {
        if (waiter.bytes > capacity) {
            throw new IllegalArgumentException("a share of " + capacity + " bytes never has " + waiter.bytes);
        }
        boolean isTaken = tryTakeInTurn(waiter.bytes);
        if (!isTaken) {
            waiters.add(waiter);
        }
        return isTaken;
    }

    /* The waiter may have got its bytes just after its wait has ended. */
    private void giveUp(Waiter waiter) {
        boolean wasWaiting;
        synchronized (this) {
            wasWaiting = waiters.remove(waiter);
        }
        grant(wasWaiting ? 0 : waiter.bytes);
    }

    /* Passes the free bytes to the waiting threads. The calls have to run outside the monitor. */
    private void grant(long released) {
        synchronized (this) {
            free += released;
        }
        for (Runnable call = nextGranted(); call != null; call = nextGranted()) {
            call.run();
        }
        for (int left = dueRetries(); left > 0; left--) {
            Runnable retry = nextRetry();
            if (retry != null) {
                retry.run();
            }
        }
    }

    private synchronized @Nullable Runnable nextGranted() {
        return !waiters.isEmpty() && takeIfFree(waiters.element().bytes) ? waiters.remove().granted : null;
    }

    private synchronized int dueRetries() {
        return waiters.isEmpty() && free > 0 ? refused.size() : 0;
    }

    private synchronized @Nullable Runnable nextRetry() {
        return refused.poll();
    }
}
