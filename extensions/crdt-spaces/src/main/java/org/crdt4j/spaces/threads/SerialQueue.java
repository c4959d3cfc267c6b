// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedList;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.threads.Resumable;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks one at a time, in the order in which they were added. Each task sees what the earlier ones wrote, so state that only the tasks
 * use needs no lock. No lock is held while a task runs, and an empty queue has no thread. Thread-safe.
 *
 * <p>What a task throws goes to the {@link ThreadFailure} of the pool, unless the task runs within the call that added it. If a method lacks the
 * heap to add a task, it throws and changes nothing. A task that has been added runs.
 */
public final class SerialQueue implements Executor {

    /* null if the threads that add tasks run them */
    private final @Nullable Executor executor;

    private final @Nullable Retry askForTurn;
    private final @Nullable Runnable repair;

    /* The monitor has no rank: any thread may take it, and nothing is called under it. An ArrayDeque that lacks the heap to grow loses all. */
    @SuppressWarnings("JdkObsolete")
    @GuardedBy("this")
    private final Queue<Runnable> tasks = new LinkedList<>();

    private volatile boolean needsRepair;

    @GuardedBy("this")
    private @Nullable Thread runner;

    /* whether the executor has been asked for a turn that has not begun yet */
    @GuardedBy("this")
    private boolean isScheduled;

    @GuardedBy("this")
    private int waitingThreads;

    private SerialQueue(@Nullable Executor executor, @Nullable Runnable repair) {
        this.executor = executor;
        this.repair = repair;
        askForTurn = executor == null ? null : new Retry(() -> executor.execute(new Turn()));
    }

    /** Returns a queue that borrows the threads of an executor, which must not refuse tasks. Busy queues take turns there. */
    public static SerialQueue on(Executor executor) {
        return new SerialQueue(executor, null);
    }

    /**
     * Like {@link #on(Executor)}, for an owner that can repair its state. After an {@link Error} or a shortage has ended a task, the repair runs
     * as a task of this queue before any other, and again for as long as it lacks heap. A shortage then counts as survived.
     */
    public static SerialQueue on(Executor executor, Runnable repair) {
        return new SerialQueue(executor, repair);
    }

    /** Like {@link #on(Executor)}, for tasks that start afresh, so that a shortage leaves nothing to repair. */
    public static SerialQueue afresh(Executor executor) {
        return new SerialQueue(executor, () -> {});
    }

    /** Returns a queue without an executor. A thread that finds it idle runs its own task, and then those that others have added meanwhile. */
    public static SerialQueue direct() {
        return new SerialQueue(null, null);
    }

    /** Like {@link #direct()}, with an action that runs at once when an {@link Error} or a shortage has ended a task. It must need no heap. */
    public static SerialQueue direct(Runnable interrupted) {
        return new SerialQueue(null, interrupted);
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
        askForTurnIf(needsTurn);
    }

    private void askForTurnIf(boolean isNeeded) {
        if (isNeeded && askForTurn != null) {
            askForTurn.run();
        }
    }

    /** Lets the repair run before any further task, because work outside this queue was interrupted. This needs no heap. */
    public void requestRepair() {
        boolean needsTurn;
        synchronized (this) {
            needsRepair = repair != null && executor != null;
            needsTurn = schedule();
        }
        askForTurnIf(needsTurn);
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
            runForCaller(task);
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
            for (int left = earlier; left > 0; left--) {
                repairIfNeeded();
                runNext();
            }
            repairIfNeeded();
            runForCaller(task);
        } finally {
            endTurn();
        }
    }

    private void runForCaller(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            boolean unused = isToBeRepaired(failure);
            throw failure;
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

    /** Returns a trigger that adds a task unless it is waiting already. Each use of the trigger is followed by a run that begins after it, also without heap. */
    public Runnable coalescing(Runnable task) {
        AtomicBoolean isWaiting = new AtomicBoolean();
        Runnable once = () -> {
            isWaiting.set(false);
            task.run();
        };
        Retry add = new Retry(() -> execute(once));
        return () -> {
            if (!isWaiting.getAndSet(true)) {
                add.run();
            }
        };
    }

    /** Returns whether no task runs or waits. */
    public synchronized boolean isIdle() {
        return runner == null && tasks.isEmpty() && !needsRepair;
    }

    /** Returns whether the current thread is within a task of this queue. */
    public synchronized boolean isCurrent() {
        return runner == Thread.currentThread();
    }

    @GuardedBy("this")
    private boolean schedule() {
        boolean needsTurn = runner == null && !isScheduled && (needsRepair || !tasks.isEmpty());
        isScheduled |= needsTurn;
        return needsTurn;
    }

    private final class Turn implements Resumable {

        @Override
        public void run() {
            takeTurn();
        }

        @Override
        public void failed(Throwable failure) {
            Workers.nearest(executor).taskFailed(failure, isToBeRepaired(failure));
            if (isCurrent()) {
                endTurn();
            } else {
                requestRepair();
            }
        }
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
        try {
            for (int left = count; left > 0; left--) {
                repairUntilDone();
                runNext();
            }
            repairUntilDone();
        } finally {
            endTurn();
        }
    }

    /* Only a thread of the executor waits for heap. Any other may be the one that holds it. */
    private void repairUntilDone() {
        for (int failures = 0; needsRepair; failures++) {
            try {
                repairIfNeeded();
            } catch (Throwable failure) {
                Workers.nearest(executor).taskFailed(failure, needsRepair);
                Shortage.pause(failures);
            }
        }
    }

    private void repairIfNeeded() {
        if (needsRepair && repair != null) {
            needsRepair = false;
            try {
                repair.run();
            } catch (RuntimeException | Error failure) {
                if (Shortage.isCauseOf(failure)) {
                    needsRepair = true;
                }
                throw failure;
            }
        }
    }

    private synchronized int awaitTurn() {
        boolean isInterrupted = false;
        waitingThreads++;
        while (runner != null) {
            try {
                wait();
            } catch (Throwable interruption) { // or the lack of heap for that exception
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

    private void runNext() {
        Runnable task = next();
        try {
            task.run();
        } catch (Throwable failure) {
            Workers.nearest(executor).taskFailed(failure, isToBeRepaired(failure));
        }
    }

    private boolean isToBeRepaired(Throwable failure) {
        if (repair == null || !(failure instanceof Error || Shortage.isCauseOf(failure))) {
            return false;
        } else if (executor == null) {
            repair.run();
        } else {
            needsRepair = true;
        }
        return true;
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
            for (; count > 0; count--) {
                runNext();
            }
        }
        askForTurnIf(needsTurn);
    }
}
