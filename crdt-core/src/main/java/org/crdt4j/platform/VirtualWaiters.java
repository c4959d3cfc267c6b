// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue of virtual threads that wait while some of them may be {@linkplain Pinning pinned}. Thread-safe.
 *
 * <p>A thread that is woken may find no carrier, so each waiter also tries again by itself, at growing intervals. The thread that they all
 * wait for may find none either. A waiter that notices this calls {@link Object#wait}, for which the scheduler adds a carrier (JEP 444).
 */
public final class VirtualWaiters {

    private static final long RECHECK_NANOS = 200_000;
    private static final long FIRST_PAUSE_NANOS = 1_000_000;
    private static final long PROBED_PAUSE_NANOS = 8 * FIRST_PAUSE_NANOS;
    private static final long LONG_PAUSE_NANOS = 256 * FIRST_PAUSE_NANOS;

    /* the number of threads in all queues */
    private static final AtomicInteger WAITING = new AtomicInteger();

    /* for the name of each carrier, the waiter that has parked there last */
    private static final Map<String, Thread> LAST_PARKED = new ConcurrentHashMap<>();

    /* The monitor guards the set, and no thread waits for anything under it. */
    private final Set<Thread> threads = new LinkedHashSet<>();
    private volatile @Nullable Thread first;

    VirtualWaiters() {}

    /** Like {@link CompletableFuture#join}, for a future that another virtual thread may have to complete. */
    public static @Nullable Object join(CompletableFuture<?> future) {
        if (!future.isDone() && Pinning.affectsCurrentThread()) {
            VirtualWaiters alone = new VirtualWaiters();
            var unused = future.whenComplete((result, failure) -> alone.wakeFirst());
            alone.awaitUninterruptibly(waited -> future.isDone());
        }
        return future.join();
    }

    /** Lets a thread that may be pinned wait for a state that nothing signals. Other threads return at once, and wait in their usual way. */
    public static void poll(BooleanSupplier isReached) throws InterruptedException {
        if (Pinning.affectsCurrentThread()) {
            new VirtualWaiters().await(waited -> isReached.getAsBoolean(), Long.MAX_VALUE);
        }
    }

    /** Repeats an attempt until it succeeds, and returns false if the time is over first. The attempt gets the nanoseconds waited so far. */
    boolean await(LongPredicate attempt, long nanos) throws InterruptedException {
        boolean hasSucceeded = false;
        WAITING.incrementAndGet();
        try {
            enqueue();
            hasSucceeded = repeat(attempt, nanos);
            return hasSucceeded;
        } finally {
            WAITING.decrementAndGet();
            dequeue();
            if (!hasSucceeded) {
                wakeFirst(); // this thread may have been woken instead of that one
            }
        }
    }

    /** Like {@link #await}, without a timeout. An interruption stays set. */
    void awaitUninterruptibly(LongPredicate attempt) {
        boolean isInterrupted = false;
        boolean hasSucceeded = false;
        while (!hasSucceeded) {
            try {
                hasSucceeded = await(attempt, Long.MAX_VALUE);
            } catch (InterruptedException interruption) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean repeat(LongPredicate attempt, long nanos) throws InterruptedException {
        long start = System.nanoTime();
        long pause = FIRST_PAUSE_NANOS;
        boolean starvesOthers = false;
        for (long waited = 0; !attempt.test(waited); waited = System.nanoTime() - start) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            } else if (waited >= nanos) {
                return false;
            } else if (starvesOthers) {
                pause = PROBED_PAUSE_NANOS;
                waitWithSpareCarrier(Math.min(pause, nanos - waited));
                starvesOthers = parkAndProbe(RECHECK_NANOS);
            } else {
                if (pause < PROBED_PAUSE_NANOS) {
                    LockSupport.parkNanos(this, Math.min(pause, nanos - waited));
                } else {
                    starvesOthers = parkAndProbe(Math.min(pause, nanos - waited));
                }
                if (System.nanoTime() - start - waited >= pause) {
                    pause = Math.min(2 * pause, longestPause());
                }
            }
        }
        return true;
    }

    /* The attempts of all waiters together must not keep a carrier busy. */
    private static long longestPause() {
        return Math.max(LONG_PAUSE_NANOS, WAITING.get() * FIRST_PAUSE_NANOS);
    }

    /**
     * Parks, and returns whether this thread seems to have kept its carrier while a new thread got none. A late probe alone does not show that:
     * a carrier prefers the queue of its last task, so waiters that are not pinned could take turns on it forever.
     */
    private boolean parkAndProbe(long nanos) {
        Thread probe = Pinning.startProbe();
        String carrier = Pinning.currentCarrier();
        LAST_PARKED.put(carrier, Thread.currentThread());
        long start = System.nanoTime();
        LockSupport.parkNanos(this, nanos);
        return LAST_PARKED.remove(carrier, Thread.currentThread())
                && System.nanoTime() - start >= nanos
                && probe != null
                && probe.isAlive()
                && carrier.equals(Pinning.currentCarrier());
    }

    private static void waitWithSpareCarrier(long nanos) throws InterruptedException {
        Object own = new Object();
        synchronized (own) {
            TimeUnit.NANOSECONDS.timedWait(own, nanos);
        }
    }

    private synchronized void enqueue() {
        threads.add(Thread.currentThread());
        first = threads.iterator().next();
    }

    private synchronized void dequeue() {
        threads.remove(Thread.currentThread());
        first = threads.isEmpty() ? null : threads.iterator().next();
    }

    /** Returns whether another thread has waited for longer than the current one. */
    boolean hasEarlier() {
        Thread earliest = first;
        return earliest != null && earliest != Thread.currentThread();
    }

    void wakeFirst() {
        LockSupport.unpark(first);
    }

    void wakeAll() {
        if (first != null) {
            all().forEach(LockSupport::unpark);
        }
    }

    private synchronized List<Thread> all() {
        return List.copyOf(threads);
    }
}
