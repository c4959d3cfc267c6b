// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls application code in order, one call at a time, never under the replica's lock, and only after the change is durable. Thread-safe, except
 * for {@link #takeNews}.
 */
final class CallbackQueue {

    /* The thread that made a change makes the resulting calls, unless another thread is already making calls. Calls that other threads add in the
     * meantime go to an executor: immediately if the replica has one, otherwise after a while. So no thread works for others for long. A writer
     * blocks when too many calls are queued; a thread that receives messages never does. */

    private static final Logger LOGGER = System.getLogger("org.crdt4j.replica");

    private static final int ROOM = 1_000;
    private static final int FULL = 10 * ROOM;
    private static final int CALLS_OF_A_TASK = 100;
    private static final long PATIENCE_NANOS = 1_000_000_000;
    private static final long HELP_NANOS = 100_000_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();

    /* returned by poll when the queue is empty */
    private static final Runnable END = CallbackQueue::callNothing;

    /* The thread that is making the calls. Read without a lock: a thread only checks whether it is itself. */
    private @Nullable Thread calling;

    /** A list of only this queue, so that a change that affects no other queue allocates none. */
    final List<CallbackQueue> alone = List.of(this);

    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final BooleanSupplier isKept;
    private final LongSupplier ticker;
    private final Callers callers;
    private final Merged merged;

    /* written under the lock */
    private volatile long added;
    private volatile long taken;

    /* the number of added calls whose changes are durable; used by the calling thread */
    private volatile long kept;
    private int writersWaiting;
    private boolean delivering;
    private volatile boolean late;

    /* guarded by the replica's lock */
    private boolean hasNews;

    /** The threads that may make the calls. */
    interface Callers {

        /** Returns the executor for all calls of a change; null for the thread that made or received it. */
        @Nullable
        Consumer<Runnable> instead(boolean fromPeer);

        /** Returns the executor that immediately takes over calls added by other threads; null if the same thread continues for a while. */
        @Nullable
        Consumer<Runnable> next();

        /** Returns the executor that takes over after that while. */
        Consumer<Runnable> spare();
    }

    /** The merged calls, which are made after all others. */
    interface Merged {

        Merged NOTHING = new Merged() {
            @Override
            public boolean isEmpty() {
                return true;
            }

            @Override
            public @Nullable Runnable next() {
                return null;
            }
        };

        boolean isEmpty();

        /** Takes the replica's lock. */
        @Nullable
        Runnable next();
    }

    /** Creates a queue. The first argument makes the changes of all added calls durable; if it fails, the calls are not made. */
    CallbackQueue(BooleanSupplier isKept, LongSupplier ticker, Callers callers, Merged merged) {
        this.isKept = isKept;
        this.ticker = ticker;
        this.callers = callers;
        this.merged = merged;
    }

    /** Adds a call. Callers hold the replica's lock. */
    void add(Runnable call) {
        hasNews = true;
        lock.lock();
        try {
            queue.add(call);
            long before = added;
            added = before + 1;
        } finally {
            lock.unlock();
        }
    }

    /** Records that there are merged calls. Callers hold the replica's lock. */
    void noteMerged() {
        hasNews = true;
    }

    /** Whether there is something new to {@link #deliver} since the previous call. Callers hold the replica's lock. */
    boolean takeNews() {
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    /** Whether the queue is full because the application does not keep up. */
    boolean isFull() {
        return late || added - taken >= FULL;
    }

    int size() {
        return (int) (added - taken);
    }

    /** Ensures that all added calls are made, by any thread. The caller must not hold the replica's lock. */
    void deliver(boolean fromPeer) {
        long own;
        lock.lock();
        try {
            if (delivering) {
                if (!fromPeer && !isCalling()) {
                    awaitRoom();
                }
                return;
            }
            if (queue.isEmpty() && merged.isEmpty()) {
                return;
            }
            delivering = true;
            own = added;
        } finally {
            lock.unlock();
        }
        Consumer<Runnable> executor = callers.instead(fromPeer);
        if (executor == null) {
            call(own);
        } else {
            hand(executor);
        }
    }

    /* the wait is bounded: the called code may be waiting for this thread, which would deadlock */
    private void awaitRoom() {
        long left = PATIENCE_NANOS;
        writersWaiting++;
        try {
            while (queue.size() > ROOM && !late && merged.isEmpty() && left > 0) {
                left = moved.awaitNanos(left);
            }
            if (left <= 0) {
                late = true;
                moved.signalAll();
            }
        } catch (
                InterruptedException
                        interruption) { // the change is already made, so the interrupt is left to the caller
            Thread.currentThread().interrupt();
        } finally {
            writersWaiting--;
        }
    }

    /* runs on a thread that has added some of the calls */
    private void call(long own) {
        calling = Thread.currentThread();
        boolean helping = false;
        long since = 0;
        for (Runnable next = next(); next != null; next = next()) {
            make(next);
            if (taken < own) {
                continue;
            }
            Consumer<Runnable> executor = callers.next();
            if (executor == null && helping && ticker.getAsLong() - since > HELP_NANOS) {
                executor = callers.spare();
            } else if (!helping) {
                helping = true;
                since = ticker.getAsLong();
            }
            if (executor != null && hasMore()) {
                hand(executor);
                return;
            }
        }
    }

    /* runs on an executor, which may have other tasks too */
    private void callSome() {
        calling = Thread.currentThread();
        for (int calls = 0; calls < CALLS_OF_A_TASK; calls++) {
            Runnable next = next();
            if (next == null) {
                return;
            }
            make(next);
        }
        Consumer<Runnable> executor = callers.next();
        hand(executor == null ? callers.spare() : executor);
    }

    private void hand(Consumer<Runnable> executor) {
        calling = null;
        try {
            executor.accept(this::callSome);
        } catch (RuntimeException | Error refusal) { // the next change retries
            end();
            LOGGER.log(
                    Level.WARNING,
                    "the executor for listeners refuses to call them: " + size() + " calls wait",
                    refusal);
        }
    }

    private void end() {
        lock.lock();
        try {
            delivering = false;
        } finally {
            lock.unlock();
        }
    }

    private static void callNothing() {}

    private static void make(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error defect) { // a failure here must not reach the threads that change objects
            LOGGER.log(Level.ERROR, "calling listeners failed", defect);
        }
    }

    /**
     * Waits until all calls added so far have been made. Does not wait if the current thread is making them.
     *
     * @return whether they were made in time
     * @throws InterruptedException if the thread was interrupted
     */
    boolean awaitCalls(long nanos) throws InterruptedException {
        deliver(false);
        long left = nanos;
        lock.lock();
        writersWaiting++;
        try {
            long own = added;
            /* a call is taken only after the previous one was made */
            while (!isCalling() && (delivering ? taken <= own : taken < own) && left > 0) {
                left = moved.awaitNanos(left);
            }
            return left > 0;
        } finally {
            writersWaiting--;
            lock.unlock();
        }
    }

    private boolean isCalling() {
        return calling == Thread.currentThread();
    }

    private boolean hasMore() {
        return size() > 0 || !merged.isEmpty();
    }

    /* returns null if nothing is left; the next change then starts delivery again */
    private @Nullable Runnable next() {
        while (true) {
            Runnable next = poll();
            if (next == END) {
                return null;
            }
            boolean isQueued = next != null;
            if (!isQueued) {
                next = merged.next();
            }
            if (next != null && (isQueued ? isTakenKept() : isKept.getAsBoolean())) {
                return next;
            }
        }
    }

    /* Forces the storage once for all queued calls, since each time may cost a disk write. */
    private boolean isTakenKept() {
        if (taken <= kept) {
            return true;
        }
        long reached = added;
        boolean isKeptNow = isKept.getAsBoolean();
        if (isKeptNow) {
            kept = reached;
        }
        return isKeptNow;
    }

    /* returns null if only merged calls are left, END if none are */
    private @Nullable Runnable poll() {
        lock.lock();
        try {
            Runnable next = queue.poll();
            if (next != null) {
                long before = taken;
                taken = before + 1;
            } else if (merged.isEmpty()) {
                calling = null;
                delivering = false;
                late = false;
                next = END;
            }
            if (writersWaiting > 0 && queue.size() <= ROOM) {
                moved.signalAll();
            }
            return next;
        } finally {
            lock.unlock();
        }
    }
}
