// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.Date;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A lock that virtual threads can take while they are {@linkplain Pinning pinned}. A {@link ReentrantLock} wakes only its first waiter. If that
 * is a virtual thread, and the waiters behind it pin all carriers, none of them ever runs again.
 *
 * <p>So such threads stay out of the queue of the superclass, and wait as {@link VirtualWaiters}. For all others this is a plain
 * {@code ReentrantLock}, which can replace it when the JDKs that pin are no longer supported.
 */
public class RetryingLock extends ReentrantLock {

    private static final long serialVersionUID = 1L;

    /* For this time, a virtual thread leaves a fair lock to the platform threads that wait for it. */
    private static final long FAIR_NANOS = 50_000_000;

    private static final long RECHECK_MILLIS = 250;

    /* null until a virtual thread has to wait */
    private transient volatile @Nullable VirtualWaiters waiters;

    /** Creates a lock that is not fair. */
    public RetryingLock() {}

    /** Creates a lock. If it is fair, a virtual thread still overtakes others when it finds the lock free after a pause. */
    public RetryingLock(boolean isFair) {
        super(isFair);
    }

    @Override
    public void lock() {
        if (!Pinning.affectsCurrentThread()) {
            super.lock();
        } else if (!attempt(0)) {
            waiters().awaitUninterruptibly(this::attempt);
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        if (Pinning.affectsCurrentThread()) {
            boolean unused = attemptFor(Long.MAX_VALUE);
        } else {
            super.lockInterruptibly();
        }
    }

    @Override
    public boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
        return Pinning.affectsCurrentThread() ? attemptFor(unit.toNanos(timeout)) : super.tryLock(timeout, unit);
    }

    private boolean attemptFor(long nanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return attempt(0) || waiters().await(this::attempt, nanos);
    }

    private boolean attempt(long waitedNanos) {
        boolean letsOthersFirst = isFair()
                && !isHeldByCurrentThread()
                && ((waitedNanos < FAIR_NANOS && hasQueuedThreads())
                        || (waitedNanos == 0 && waiters().hasEarlier()));
        return !letsOthersFirst && super.tryLock();
    }

    private synchronized VirtualWaiters waiters() {
        if (waiters == null) {
            waiters = new VirtualWaiters();
        }
        return waiters;
    }

    @Override
    public void unlock() {
        super.unlock();
        VirtualWaiters waiting = Pinning.isPossible() ? waiters : null;
        if (waiting != null) {
            waiting.wakeFirst();
        }
    }

    @Override
    public Condition newCondition() {
        return Pinning.isPossible() ? new RetryingCondition(super.newCondition()) : super.newCondition();
    }

    /**
     * Like {@link Condition#awaitUninterruptibly}, but it also returns after a moment without a signal, so that the caller checks again. The
     * thread that has to signal may run out of heap first.
     */
    @SuppressWarnings("WaitNotInLoop") // the callers have the loops
    public static void awaitBriefly(Condition condition) {
        boolean isInterrupted = Thread.interrupted();
        try {
            boolean unused = condition.await(RECHECK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interruption) {
            isInterrupted = true;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The usual condition would put a virtual thread into the queue of the lock. Here, each signal wakes all virtual threads. */
    @SuppressWarnings("WaitNotInLoop") // the callers have the loops
    private final class RetryingCondition implements Condition {

        private final Condition usual;

        /* Both are written under the lock. */
        private @Nullable VirtualWaiters waiting;
        private volatile int signals;

        RetryingCondition(Condition usual) {
            this.usual = usual;
        }

        @Override
        public long awaitNanos(long nanos) throws InterruptedException {
            if (!Pinning.affectsCurrentThread()) {
                return usual.awaitNanos(nanos);
            }
            long start = System.nanoTime();
            VirtualWaiters queue = waiting == null ? new VirtualWaiters() : waiting;
            waiting = queue;
            int before = signals;
            int holds = 0;
            do {
                unlock();
                holds++;
            } while (isHeldByCurrentThread());
            try {
                queue.await(waited -> signals != before, nanos);
            } finally {
                for (; holds > 0; holds--) {
                    lock();
                }
            }
            return Math.max(0, nanos) - (System.nanoTime() - start);
        }

        @Override
        public void awaitUninterruptibly() {
            if (!Pinning.affectsCurrentThread()) {
                usual.awaitUninterruptibly();
                return;
            }
            boolean isInterrupted = Thread.interrupted();
            try {
                await();
            } catch (InterruptedException interruption) {
                isInterrupted = true; // the caller sees a spurious wakeup
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void await() throws InterruptedException {
            if (Pinning.affectsCurrentThread()) {
                awaitNanos(Long.MAX_VALUE);
            } else {
                usual.await();
            }
        }

        @Override
        public boolean await(long time, TimeUnit unit) throws InterruptedException {
            return awaitNanos(unit.toNanos(time)) > 0;
        }

        @Override
        public boolean awaitUntil(Date deadline) throws InterruptedException {
            return await(deadline.toInstant().toEpochMilli() - System.currentTimeMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public void signal() {
            usual.signal();
            wakeVirtualThreads();
        }

        @Override
        public void signalAll() {
            usual.signalAll();
            wakeVirtualThreads();
        }

        private void wakeVirtualThreads() {
            if (waiting != null) {
                int before = signals;
                signals = before + 1;
                waiting.wakeAll();
            }
        }
    }
}
