// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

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
            this.granted = granted;
        }
    }

    private final long capacity;

    @GuardedBy("this")
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    @GuardedBy("this")
    private final List<Runnable> refused = new ArrayList<>();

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
            refused.add(retry);
        }
        return isTaken;
    }

    /** Waits for bytes, and takes them. An interrupt does not end the wait. */
    public void take(long bytes) {
        Semaphore granted = new Semaphore(0);
        takeLater(bytes, granted::release);
        granted.acquireUninterruptibly();
    }

    /**
     * Takes bytes when it is their turn, for a caller that must not block.
     *
     * @param granted is called once the bytes are taken, which may be within this call; it must only add a task to a queue
     */
    public void takeLater(long bytes, Runnable granted) {
        if (takeOrEnqueue(new Waiter(bytes, granted))) {
            granted.run();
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
                giveUp(waiter).forEach(Runnable::run);
            }
        }
    }

    /** Gives back bytes that were taken. */
    public void release(long bytes) {
        if (bytes > 0) {
            grant(bytes).forEach(Runnable::run);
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
    private synchronized List<Runnable> giveUp(Waiter waiter) {
        return grant(waiters.remove(waiter) ? 0 : waiter.bytes);
    }

    /* Passes the free bytes to the waiting threads. Returns the calls that are due, which have to run outside the monitor. */
    private synchronized List<Runnable> grant(long released) {
        free += released;
        List<Runnable> due = new ArrayList<>();
        while (!waiters.isEmpty() && takeIfFree(waiters.element().bytes)) {
            due.add(waiters.remove().granted);
        }
        if (waiters.isEmpty() && free > 0) {
            due.addAll(refused);
            refused.clear();
        }
        return due;
    }
}
