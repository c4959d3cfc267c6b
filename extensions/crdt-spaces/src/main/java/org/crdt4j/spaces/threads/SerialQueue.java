// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time, in the order in which they were added. Each task sees what the earlier ones wrote, so state that only the tasks
 * use needs no lock. No lock is held while a task runs, and an empty queue has no thread. Thread-safe.
 *
 * <p>What a task throws is logged, unless the task runs within the call that added it.
 */
public final class SerialQueue implements Executor {

    /* null if the threads that add tasks run them */
    private final @Nullable Executor executor;

    /* The monitor has no rank: any thread may take it, and nothing is called under it. */
    @GuardedBy("this")
    private final Queue<Runnable> tasks = new ArrayDeque<>(2);

    @GuardedBy("this")
    private @Nullable Thread runner;

    /* whether the executor has been asked for a turn that has not begun yet */
    @GuardedBy("this")
    private boolean isScheduled;

    @GuardedBy("this")
    private int waitingThreads;

    private SerialQueue(@Nullable Executor executor) {
        this.executor = executor;
    }

    /** Returns a queue that borrows the threads of an executor, which must not refuse tasks. Busy queues take turns there. */
    public static SerialQueue on(Executor executor) {
        return new SerialQueue(executor);
    }

    /** Returns a queue without an executor. A thread that finds it idle runs its own task, and then those that others have added meanwhile. */
    public static SerialQueue direct() {
        return new SerialQueue(null);
    }

    /** Adds a task, and never waits for another thread. */
    @Override
    public void execute(Runnable task) {
        if (executor == null) {
            executeHereIfIdle(task);
            return;
        }
        boolean needsTurn;
        synchronized (this) {
            tasks.add(task);
            needsTurn = schedule();
        }
        if (needsTurn) {
            executor.execute(this::takeTurn);
        }
    }

    /** Runs a task on the current thread if the queue is idle, which saves a change of threads. Otherwise it adds the task. */
    public void executeHereIfIdle(Runnable task) {
        synchronized (this) {
            if (!isIdle()) {
                tasks.add(task);
                return;
            }
            runner = Thread.currentThread();
        }
        try {
            task.run();
        } finally {
            endTurn();
        }
    }

    /** Runs a task on the current thread, after those that were added before. Within a task of this queue, it runs it at once. */
    public void runAndWait(Runnable task) {
        if (isCurrent()) {
            task.run();
            return;
        }
        RankedLock.checkNoneHeld("a thread waits for a queue");
        int earlier = awaitTurn();
        try {
            runTasks(earlier);
            task.run();
        } finally {
            endTurn();
        }
    }

    /**
     * Adds a task, and returns a future that completes after it, with what it has thrown.
     *
     * @param mayRunHere whether the current thread runs the task if the queue is idle
     */
    public CompletableFuture<Void> submit(Runnable task, boolean mayRunHere) {
        return CompletableFuture.runAsync(task, mayRunHere ? this::executeHereIfIdle : this);
    }

    /** Returns a trigger that adds a task unless it is waiting already. Each use of the trigger is followed by a run that begins after it. */
    public Runnable coalescing(Runnable task) {
        AtomicBoolean isWaiting = new AtomicBoolean();
        Runnable once = () -> {
            isWaiting.set(false);
            task.run();
        };
        return () -> {
            if (!isWaiting.getAndSet(true)) {
                execute(once);
            }
        };
    }

    /** Returns whether no task runs or waits. */
    public synchronized boolean isIdle() {
        return runner == null && tasks.isEmpty();
    }

    /** Returns whether the current thread is within a task of this queue. */
    public synchronized boolean isCurrent() {
        return runner == Thread.currentThread();
    }

    @GuardedBy("this")
    private boolean schedule() {
        boolean needsTurn = runner == null && !isScheduled && !tasks.isEmpty();
        isScheduled |= needsTurn;
        return needsTurn;
    }

    private void takeTurn() {
        int count;
        synchronized (this) {
            isScheduled = false;
            if (runner != null) {
                return; // that thread asks for another turn if it leaves tasks
            }
            runner = Thread.currentThread();
            count = tasks.size();
        }
        runTasks(count);
        endTurn();
    }

    private synchronized int awaitTurn() {
        boolean isInterrupted = false;
        waitingThreads++;
        while (runner != null) {
            try {
                wait();
            } catch (InterruptedException interruption) {
                isInterrupted = true;
            }
        }
        waitingThreads--;
        runner = Thread.currentThread();
        if (isInterrupted) {
            runner.interrupt();
        }
        return tasks.size();
    }

    private void runTasks(int count) {
        for (int left = count; left > 0; left--) {
            Workers.runLogged(next());
        }
    }

    private synchronized Runnable next() {
        return tasks.remove();
    }

    private void endTurn() {
        boolean needsTurn;
        while (true) {
            int count;
            synchronized (this) {
                count = executor == null ? tasks.size() : 0;
                if (count == 0) {
                    runner = null;
                    if (waitingThreads > 0) {
                        notifyAll();
                    }
                    needsTurn = schedule();
                    break;
                }
            }
            runTasks(count);
        }
        if (needsTurn && executor != null) {
            executor.execute(this::takeTurn);
        }
    }
}
