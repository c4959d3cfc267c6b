// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.platform.RetryingLock;
import org.crdt4j.platform.VirtualMachine;
import org.jspecify.annotations.Nullable;

/**
 * A pool of daemon threads in which no task waits for code of the application. Thread-safe.
 *
 * <p>The limit bounds the tasks that run at once, and so the load on the store. A task does not count while it is in {@link ApplicationCode}.
 * Whenever a task waits and the limit allows it, one thread is on its way to the queue. That thread calls the next one before it begins its
 * task. A burst of short tasks therefore needs few threads, and each task that blocks keeps one.
 */
public final class Workers implements Executor {

    static final Logger LOGGER = Logger.named("org.crdt4j.spaces");

    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final int limit;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /* It has no rank: any thread may take it, and nothing is called under it. */
    private final ReentrantLock lock = new RetryingLock();
    private final Condition belowLimit = lock.newCondition();
    private final Condition threadEnded = lock.newCondition();

    @GuardedBy("lock")
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    /* The thread that became idle last is called first, so that the others can end. */
    @GuardedBy("lock")
    private final Deque<Worker> idle = new ArrayDeque<>();

    @GuardedBy("lock")
    private int threads;

    /* the tasks that count towards the limit */
    @GuardedBy("lock")
    private int running;

    /* The tasks that have returned from the application and wait to count again. They go before new tasks. */
    @GuardedBy("lock")
    private int returning;

    @GuardedBy("lock")
    private boolean isThreadOnItsWay;

    @GuardedBy("lock")
    private boolean isClosed;

    /**
     * Creates a pool. Its threads start with the first tasks, and end when they are idle.
     *
     * @param name the name of the threads
     * @param limit how many tasks may run at once outside the code of the application
     */
    public Workers(String name, int limit) {
        this.name = name;
        this.limit = limit;
    }

    /** Returns a pool without a limit, for tasks that consist of code of the application. */
    public static Workers unlimited(String name) {
        return new Workers(name, Integer.MAX_VALUE);
    }

    /** Runs a task soon, also after {@link #close}. What it throws is logged. */
    @Override
    public void execute(Runnable task) {
        boolean needsNewThread;
        lock.lock();
        try {
            tasks.add(task);
            needsNewThread = callThread();
        } finally {
            lock.unlock();
        }
        startThreadIf(needsNewThread);
    }

    /* Wakes a thread if a task may begin. Returns whether the caller has to start one instead, which takes too long for the lock. */
    @GuardedBy("lock")
    private boolean callThread() {
        if (isThreadOnItsWay || !mayBeginTask()) {
            return false;
        }
        isThreadOnItsWay = true;
        Worker sleeper = idle.poll();
        if (sleeper == null) {
            threads++;
            return true;
        }
        sleeper.isCalled = true;
        sleeper.called.signal();
        return false;
    }

    @GuardedBy("lock")
    private boolean mayBeginTask() {
        return !tasks.isEmpty() && running + returning < limit;
    }

    private void startThreadIf(boolean isNeeded) {
        try {
            if (isNeeded) {
                newWorker().start();
            }
        } catch (OutOfMemoryError noThread) {
            lock.lock();
            try {
                isThreadOnItsWay = false;
                threads--;
                threadEnded.signalAll();
            } finally {
                lock.unlock();
            }
            LOGGER.log(Level.WARNING, "no thread can be started, so tasks wait for those that run", noThread);
        }
    }

    static <R> R outsideTheLimit(Supplier<R> code) {
        return Thread.currentThread() instanceof Worker worker && worker.counts ? worker.uncounted(code) : code.get();
    }

    /**
     * Returns an action with which any thread can take the current task out of the limit of its pool, because that task may have to wait for code
     * of the application on another thread. The action does nothing once the task has ended.
     */
    public static Runnable exemptionOfCurrentTask() {
        if (Thread.currentThread() instanceof Worker worker) {
            long task = worker.taskNumber;
            return () -> worker.exempt(task);
        }
        return () -> {};
    }

    /** Lets each thread end as soon as there is no task for it. None is interrupted, since that would break its connection to a database. */
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            idle.forEach(worker -> worker.called.signal());
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the threads of a closed pool have ended, or the time is over. An interruption ends the wait, and stays set. */
    public void awaitEnd(long nanos) {
        lock.lock();
        try {
            for (long left = nanos; threads > 0 && left > 0; ) {
                left = threadEnded.awaitNanos(left);
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private Worker newWorker() {
        Worker worker = VirtualMachine.isAndroid() ? new Worker() : new Worker(/* inheritsThreadLocals= */ false);
        worker.setDaemon(true);
        worker.setContextClassLoader(loader);
        return worker;
    }

    private final class Worker extends Thread {

        final Condition called = lock.newCondition();

        /* Whether this is the thread that is on its way. It is used under the lock. */
        boolean isCalled = true;

        /* Whether this thread is among the running ones. It is written under the lock. */
        volatile boolean counts;

        /* Only this thread writes it, under the lock. */
        long taskNumber;

        Worker() {
            super(name);
        }

        Worker(boolean inheritsThreadLocals) {
            super(null, null, name, 0, inheritsThreadLocals);
        }

        @Override
        public void run() {
            while (runNext()) {
                boolean unused = Thread.interrupted(); // an interruption was meant for the task
            }
        }

        /* This is a method of its own so that an idle thread keeps no reference to its last task. */
        private boolean runNext() {
            Runnable task = take();
            if (task != null) {
                runLogged(task);
            }
            return task != null;
        }

        private @Nullable Runnable take() {
            Runnable task;
            boolean needsNewThread;
            lock.lock();
            try {
                stopCounting();
                if (!awaitTask()) {
                    threads--;
                    threadEnded.signalAll();
                    return null;
                }
                running++;
                counts = true;
                taskNumber++;
                task = tasks.remove();
                needsNewThread = callThread();
            } finally {
                lock.unlock();
            }
            startThreadIf(needsNewThread);
            return task;
        }

        @GuardedBy("lock")
        private void stopCounting() {
            if (counts) {
                counts = false;
                running--;
                belowLimit.signal();
            }
        }

        /* Returns false if the thread is to end. */
        @GuardedBy("lock")
        private boolean awaitTask() {
            do {
                isThreadOnItsWay &= !isCalled;
                isCalled = false;
                if (mayBeginTask()) {
                    return true;
                }
            } while (awaitCall());
            return false;
        }

        @GuardedBy("lock")
        private boolean awaitCall() {
            idle.push(this);
            try {
                for (long left = KEEP_ALIVE_NANOS; !isCalled && !isClosed && left > 0; ) {
                    left = called.awaitNanos(left);
                }
            } catch (InterruptedException interruption) {
                // An idle thread may end at any time.
            }
            if (!isCalled) {
                idle.removeLastOccurrence(this);
            }
            return isCalled;
        }

        void exempt(long task) {
            boolean needsNewThread = false;
            lock.lock();
            try {
                if (taskNumber == task && counts) {
                    stopCounting();
                    needsNewThread = callThread();
                }
            } finally {
                lock.unlock();
            }
            startThreadIf(needsNewThread);
        }

        <R> R uncounted(Supplier<R> code) {
            boolean needsNewThread;
            lock.lock();
            try {
                stopCounting();
                needsNewThread = callThread();
            } finally {
                lock.unlock();
            }
            try {
                startThreadIf(needsNewThread);
                return code.get();
            } finally {
                countAgain();
            }
        }

        private void countAgain() {
            lock.lock();
            try {
                returning++;
                while (running >= limit) {
                    belowLimit.awaitUninterruptibly();
                }
                returning--;
                running++;
                counts = true;
            } finally {
                lock.unlock();
            }
        }
    }

    /** Runs a task whose failure must not keep later tasks from running. */
    static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) {
            try {
                LOGGER.log(Level.ERROR, "a task has failed", failure);
            } catch (Throwable unlogged) {
                // The heap may be full.
            }
        }
    }
}
