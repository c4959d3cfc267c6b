// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.crdt4j.platform.VirtualMachine;
import org.jspecify.annotations.Nullable;

/**
 * A pool of daemon threads in which no task waits for code of the application. It is the one way in which the extensions start threads, and delay
 * or repeat tasks. Its own bookkeeping needs no heap, and a thread that cannot be started is tried again. Thread-safe.
 *
 * <p>The limit bounds the tasks that run at once, and so the load on the store. A task does not count while it is in {@link ApplicationCode}.
 * Whenever a task waits and the limit allows it, one thread is on its way to the queue. That thread calls the next one before it begins its
 * task. A burst of short tasks therefore needs few threads, and each task that blocks keeps one.
 */
public final class Workers implements Executor {

    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /* It is never closed, so its threads must not linger after the last part has been closed. */
    private static final Workers SHARED =
            new Workers("crdt4j-delays", Integer.MAX_VALUE, ThreadFailure.UNOWNED, TimeUnit.SECONDS.toNanos(1));

    final ThreadFailure failure;

    private final String name;
    private final String anyTask;
    private final String anyStart;
    private final int limit;
    private final long keepAliveNanos;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Retry cancelScheduled = new Retry(() -> scheduled().forEach(Scheduled::cancel));
    private final Retry startAgain = new Retry(() -> startThreadIf(callThreadAgain()));

    /* A monitor, since a ReentrantLock needs heap to wait. It has no rank: any thread may take it, and nothing is called under it. */
    private final Object lock = new Object();

    /* An ArrayDeque that lacks the heap to grow loses all its elements. */
    @SuppressWarnings("JdkObsolete")
    @GuardedBy("lock")
    private final Queue<Runnable> tasks = new LinkedList<>();

    /* The thread that became idle last is called first, so that the others can end. */
    @GuardedBy("lock")
    private final List<Worker> idle = new ArrayList<>();

    @GuardedBy("lock")
    private final Set<Scheduled> endingWithPool = new HashSet<>();

    @GuardedBy("lock")
    private int threads;

    /* the tasks that count towards the limit */
    @GuardedBy("lock")
    private int running;

    /* The tasks that have returned from the application and wait to count again. They go before new tasks. */
    @GuardedBy("lock")
    private int returning;

    @GuardedBy("lock")
    private int awaitingEnd;

    @GuardedBy("lock")
    private boolean isThreadOnItsWay;

    /* It is written under the lock. */
    private volatile boolean isClosed;

    /**
     * Creates a pool, which has to be closed. Its threads start with the first tasks, and end when they are idle.
     *
     * @param name the name of the threads
     * @param limit how many tasks may run at once outside the code of the application
     * @param failure gets what the tasks throw
     * @throws OutOfMemoryError if no other pool is open, and the shared timer cannot be started
     */
    public Workers(String name, int limit, ThreadFailure failure) {
        this(name, limit, failure, KEEP_ALIVE_NANOS);
        Timer.SHARED.poolOpened();
    }

    private Workers(String name, int limit, ThreadFailure failure, long keepAliveNanos) {
        this.name = name;
        this.limit = limit;
        this.failure = failure;
        this.keepAliveNanos = keepAliveNanos;
        anyTask = "a task of " + name;
        anyStart = "starting a thread " + name;
    }

    /** Returns a pool without a limit, for tasks that consist of code of the application. */
    public static Workers unlimited(String name, ThreadFailure failure) {
        return new Workers(name, Integer.MAX_VALUE, failure);
    }

    /** Returns the pool for the delays and timeouts of code that has no pool. It has no limit, only logs failures, and must not be closed. */
    public static Workers shared() {
        return SHARED;
    }

    /**
     * Runs a task soon, also after {@link #close}. What the task throws has {@linkplain ThreadFailure#escaped escaped}. If this method lacks heap,
     * it throws and has not taken the task.
     */
    @Override
    public void execute(Runnable task) {
        boolean needsNewThread;
        synchronized (lock) {
            tasks.add(task);
            needsNewThread = callThread();
        }
        startThreadIf(needsNewThread);
    }

    /** Like {@link #execute}, for work that starts afresh the next time. What it throws is {@linkplain ThreadFailure#survived survived}. */
    public void executeAfresh(Runnable task) {
        execute(
                task instanceof Resumable
                        ? task
                        : new Resumable() {
                            @Override
                            public void run() {
                                task.run();
                            }

                            @Override
                            public void failed(Throwable thrown) {
                                taskFailed(thrown, true);
                            }
                        });
    }

    /**
     * Runs a long loop until it returns. If it throws, that is {@linkplain ThreadFailure#survived survived}, and it is called again after a pause.
     * Closing the pool does not end it, but from then on only a shortage leads to another call.
     */
    public void loop(String work, Runnable loop) {
        execute(() -> {
            for (int failures = 0; ; failures++) {
                long start = System.nanoTime();
                try {
                    loop.run();
                    return;
                } catch (Throwable thrown) {
                    failures = System.nanoTime() - start > KEEP_ALIVE_NANOS ? 0 : failures;
                    if (failures == 0 || thrown instanceof Error) {
                        failure.survived(work, thrown);
                    }
                    if (isClosed && !Shortage.isCauseOf(thrown)) {
                        return;
                    }
                }
                boolean unused = Thread.interrupted(); // it would end the pause at once
                Shortage.pause(failures);
            }
        });
    }

    /** Runs a task again and again, with a pause before each run, until the pool is closed. What it throws is {@linkplain ThreadFailure#survived survived}. */
    public Scheduled repeat(String work, Duration pause, Runnable task) {
        long nanos = Scheduled.nanos(pause);
        return repeatPaced(work, pause, pause, () -> {
            task.run();
            return nanos;
        });
    }

    /**
     * Like {@link #repeat}, for a task that chooses its pauses.
     *
     * @param round does the work, and returns the nanoseconds until the next round, or a negative number to end
     */
    public Scheduled repeatPaced(String work, Duration firstPause, Duration pauseAfterFailure, LongSupplier round) {
        return untilClosed(new Scheduled(this, work, round, Scheduled.nanos(pauseAfterFailure)), firstPause);
    }

    /**
     * Runs a task after a delay, unless the pool is closed first. If a shortage interrupts the task, it runs again after a pause, so it has to
     * tolerate that. What it throws is {@linkplain ThreadFailure#survived survived}.
     */
    public Scheduled after(String work, Duration delay, Runnable task) {
        return untilClosed(once(work, task), delay);
    }

    /** Completes a future with a value unless it is complete before a timeout, also after {@link #close}. Returns that future. */
    public <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, Duration timeout) {
        return onTimeout(future, timeout, () -> future.complete(value));
    }

    /** Like {@link #completeOnTimeout}, with a {@link TimeoutException}. */
    public <T extends @Nullable Object> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        return onTimeout(future, timeout, () -> future.completeExceptionally(new TimeoutException()));
    }

    private <T extends @Nullable Object> CompletableFuture<T> onTimeout(
            CompletableFuture<T> future, Duration timeout, Runnable complete) {
        if (!future.isDone()) {
            Scheduled task = once("ending a wait", complete);
            task.start(Scheduled.nanos(timeout));
            var unused = future.whenComplete((result, thrown) -> task.cancel());
        }
        return future;
    }

    private Scheduled once(String work, Runnable task) {
        LongSupplier round = () -> {
            task.run();
            return Scheduled.NO_MORE;
        };
        return new Scheduled(this, work, round, Scheduled.NO_MORE);
    }

    private Scheduled untilClosed(Scheduled task, Duration delay) {
        synchronized (lock) {
            if (isClosed) {
                return task;
            }
            endingWithPool.add(task);
        }
        task.start(Scheduled.nanos(delay));
        return task;
    }

    List<Scheduled> scheduled() {
        synchronized (lock) {
            return new ArrayList<>(endingWithPool);
        }
    }

    void forget(Scheduled task) {
        synchronized (lock) {
            endingWithPool.remove(task);
        }
    }

    /* Wakes a thread if a task may begin. Returns whether the caller has to start one instead, which takes too long for the lock. */
    @GuardedBy("lock")
    private boolean callThread() {
        if (isThreadOnItsWay || !mayBeginTask()) {
            return false;
        }
        isThreadOnItsWay = true;
        if (idle.isEmpty()) {
            threads++;
            return true;
        }
        Worker sleeper = idle.remove(idle.size() - 1);
        sleeper.isCalled = true;
        LockSupport.unpark(sleeper);
        return false;
    }

    private boolean callThreadAgain() {
        synchronized (lock) {
            return callThread();
        }
    }

    @GuardedBy("lock")
    private boolean mayBeginTask() {
        return !tasks.isEmpty() && running + returning < limit;
    }

    private void startThreadIf(boolean isNeeded) {
        try {
            if (isNeeded) {
                ThreadStarts.start(
                        VirtualMachine.isAndroid() ? new Worker() : new Worker(/* inheritsThreadLocals= */ false),
                        loader);
            }
        } catch (Throwable noThread) {
            synchronized (lock) {
                isThreadOnItsWay = false;
                threadEnded();
            }
            startAgain.later();
            failure.survived(anyStart, noThread);
        }
    }

    @GuardedBy("lock")
    private void threadEnded() {
        threads--;
        if (awaitingEnd > 0) {
            lock.notifyAll();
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

    /**
     * Cancels the delayed and repeated tasks, and lets each thread end as soon as there is no task for it. None is interrupted, since that would
     * break its connection to a database.
     */
    public void close() {
        synchronized (lock) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            for (int index = 0; index < idle.size(); index++) {
                LockSupport.unpark(idle.get(index));
            }
        }
        Timer.SHARED.poolClosed();
        cancelScheduled.run();
    }

    /** Returns whether {@link #close} has been called. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Waits until the tasks and threads of a closed pool have ended, or the time is over. An interruption ends the wait, and stays set. */
    public void awaitEnd(long nanos) {
        long start = System.nanoTime();
        synchronized (lock) {
            awaitingEnd++;
            try {
                for (long left = nanos;
                        (threads > 0 || !tasks.isEmpty()) && left > 0;
                        left = nanos - (System.nanoTime() - start)) {
                    TimeUnit.NANOSECONDS.timedWait(lock, left);
                }
            } catch (InterruptedException interruption) {
                Thread.currentThread().interrupt();
            } finally {
                awaitingEnd--;
            }
        }
    }

    private final class Worker extends Thread {

        /* Whether this is the thread that is on its way. It is written under the lock. */
        volatile boolean isCalled = true;

        /* Whether this thread is among the running ones. It is written under the lock. */
        volatile boolean counts;

        /* Only this thread writes it, under the lock. */
        long taskNumber;

        @Nullable
        Runnable current;

        Worker() {
            super(name);
        }

        Worker(boolean inheritsThreadLocals) {
            super(null, null, name, 0, inheritsThreadLocals);
        }

        Workers pool() {
            return Workers.this;
        }

        @Override
        public void run() {
            while (true) {
                try {
                    runTasks();
                    return;
                } catch (Throwable thrown) {
                    resumeAfter(thrown);
                }
            }
        }

        private void runTasks() {
            do {
                boolean unused = Thread.interrupted(); // an interruption was meant for the last task
            } while (runNext());
        }

        private void resumeAfter(Throwable thrown) {
            Runnable task = current;
            current = null;
            try {
                if (task instanceof Resumable resumable) {
                    resumable.failed(thrown);
                } else {
                    taskFailed(thrown, false);
                }
            } catch (Throwable again) {
                taskFailed(again, false);
            }
        }

        /* This is a method of its own so that an idle thread keeps no reference to its last task. Returns false if the thread is to end. */
        private boolean runNext() {
            Runnable task = null;
            boolean needsNewThread = false;
            synchronized (lock) {
                stopCounting();
                isThreadOnItsWay &= !isCalled;
                isCalled = false;
                if (mayBeginTask()) {
                    running++;
                    counts = true;
                    taskNumber++;
                    task = tasks.remove();
                    needsNewThread = callThread();
                } else if (!becomeIdle()) {
                    threadEnded();
                    return false;
                }
            }
            if (task == null) {
                return awaitCall();
            }
            startThreadIf(needsNewThread);
            current = task;
            task.run();
            current = null;
            return true;
        }

        @GuardedBy("lock")
        private void stopCounting() {
            if (counts) {
                counts = false;
                running--;
                if (returning > 0) {
                    wakeOneThatReturns();
                }
            }
        }

        @GuardedBy("lock")
        private void wakeOneThatReturns() {
            if (awaitingEnd > 0) {
                lock.notifyAll();
            } else {
                lock.notify();
            }
        }

        @GuardedBy("lock")
        private boolean becomeIdle() {
            try {
                return !isClosed && idle.add(this);
            } catch (Throwable noHeap) {
                return false;
            }
        }

        /* An idle thread may end at any time, so an interruption ends it too. */
        private boolean awaitCall() {
            long end = System.nanoTime() + keepAliveNanos;
            for (long left = keepAliveNanos;
                    !isCalled && !isClosed && !isInterrupted() && left > 0;
                    left = end - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            if (isCalled) {
                return true;
            }
            synchronized (lock) {
                if (!isCalled) {
                    idle.remove(this);
                    threadEnded();
                }
                return isCalled;
            }
        }

        void exempt(long task) {
            boolean needsNewThread = false;
            synchronized (lock) {
                if (taskNumber == task && counts) {
                    stopCounting();
                    needsNewThread = callThread();
                }
            }
            startThreadIf(needsNewThread);
        }

        <R> R uncounted(Supplier<R> code) {
            boolean needsNewThread;
            synchronized (lock) {
                stopCounting();
                needsNewThread = callThread();
            }
            try {
                startThreadIf(needsNewThread);
                return code.get();
            } finally {
                countAgain();
            }
        }

        private void countAgain() {
            boolean wasInterrupted = false;
            synchronized (lock) {
                returning++;
                while (running >= limit) {
                    try {
                        lock.wait();
                    } catch (Throwable interruption) { // or the lack of heap for that exception
                        wasInterrupted = true;
                    }
                }
                returning--;
                running++;
                counts = true;
            }
            if (wasInterrupted) {
                interrupt();
            }
        }
    }

    /** Returns the pool that is an executor, or else the one of the current thread, or else the shared one. */
    static Workers nearest(@Nullable Executor executor) {
        if (executor instanceof Workers pool) {
            return pool;
        }
        return Thread.currentThread() instanceof Worker worker ? worker.pool() : SHARED;
    }

    /** Notes what has ended a task, and whether its owner repairs the consequences. */
    void taskFailed(Throwable thrown, boolean isRepaired) {
        if (isRepaired) {
            failure.survived(anyTask, thrown);
        } else {
            failure.escaped(anyTask, thrown);
        }
    }
}
