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
 * Calls code of the application: in order, one call at a time, never under the replica's lock, and not before the storage keeps what the call is
 * about. Thread-safe, but for {@link #takeNews}.
 */
final class CallbackQueue {

    /* Who makes the calls: the thread that made a change makes those that this change leads to, if no other thread is at work here. Calls that were
     * added meanwhile by other threads go to an executor: at once if the replica has one, otherwise after a while. So no thread works for others for
     * long. A writer waits when too many calls are waiting; a thread that brings messages of peers never does. */

    private static final Logger LOGGER = System.getLogger("org.crdt4j.replica");

    private static final int ROOM = 1_000;
    private static final int FULL = 10 * ROOM;
    private static final int CALLS_OF_A_TASK = 100;
    private static final long PATIENCE_NANOS = 1_000_000_000;
    private static final long HELP_NANOS = 100_000_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();

    /* what a poll gives when nothing is left */
    private static final Runnable END = CallbackQueue::callNothing;

    /* Which thread makes the calls, until it gives that up. Read without a lock, since no other thread can find itself here. */
    private @Nullable Thread calling;

    /** A list of this queue, so that a change that concerns no other one allocates none. */
    final List<CallbackQueue> alone = List.of(this);

    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final BooleanSupplier isKept;
    private final LongSupplier ticker;
    private final Callers callers;
    private final Merged merged;

    /* written with the lock */
    private volatile long added;
    private volatile long taken;

    /* how many of the calls that were added are about what the storage keeps; known to the thread that makes the calls */
    private volatile long kept;
    private int writersWaiting;
    private boolean delivering;
    private volatile boolean late;

    /* guarded by the replica's lock */
    private boolean hasNews;

    /** The threads that may make the calls. */
    interface Callers {

        /** Who makes all calls that a change leads to; null for the thread that brings it. */
        @Nullable
        Consumer<Runnable> instead(boolean fromPeer);

        /** Who goes on at once with calls that other threads have added; null for the same thread, for a while. */
        @Nullable
        Consumer<Runnable> next();

        /** Who goes on after that while. */
        Consumer<Runnable> spare();
    }

    /** What is told in fewer calls when all others have been made. */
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

    /** Takes what makes sure that the storage keeps all that calls were added for. If it cannot, they are not made. */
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

    /** Notes that something was merged. Callers hold the replica's lock. */
    void noteMerged() {
        hasNews = true;
    }

    /** Whether there is something to {@link #deliver} since this was asked last. Callers hold the replica's lock. */
    boolean takeNews() {
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    /** Whether nothing more should be added, since the application does not keep up. */
    boolean isFull() {
        return late || added - taken >= FULL;
    }

    int size() {
        return (int) (added - taken);
    }

    /** Has all calls made that were added, by whatever thread. The caller must not hold the replica's lock. */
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

    /* a change must not wait for good: if the code that is called waits for this very thread, that would never end */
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
                        interruption) { // the change is made, and only the caller knows what the interruption is about
            Thread.currentThread().interrupt();
        } finally {
            writersWaiting--;
        }
    }

    /* by the thread that has added some of the calls */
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

    /* by an executor, which may have other things to do as well */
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
        } catch (RuntimeException | Error refusal) { // the next change tries it again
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
        } catch (RuntimeException
                | Error defect) { // whatever it is, those who change objects have nothing to do with it
            LOGGER.log(Level.ERROR, "calling listeners failed", defect);
        }
    }

    /**
     * Waits until all calls have been made that were added before. Does not wait for the thread that asks.
     *
     * @return whether they have been made in time
     * @throws InterruptedException if the thread was interrupted
     */
    boolean awaitCalls(long nanos) throws InterruptedException {
        deliver(false);
        long left = nanos;
        lock.lock();
        writersWaiting++;
        try {
            long own = added;
            /* a call is taken when the one before it has been made */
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

    /* null if there is nothing more to do, and then the next change begins anew */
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

    /* The storage is asked once for all calls that are in the queue by then: each time may cost a write to the disk. */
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

    /* null if only something merged is left, END if nothing is */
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
