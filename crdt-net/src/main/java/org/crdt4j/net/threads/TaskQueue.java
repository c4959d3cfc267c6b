// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import java.time.Duration;
import java.util.LinkedList;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on threads that exist only while there is work. Before a thread runs a task, it calls one more thread if tasks remain and the
 * limit allows it. So each blocked task takes a thread, while a burst of short ones shares a few.
 *
 * <p>If no thread can be started, the tasks wait for {@link Supervisor#retryStarts} or the next task. A task that ends with an {@link
 * OutOfMemoryError} runs again after a pause, so it must be safe to repeat.
 *
 * <p>The pools of the JDK need heap to wait, and lose a thread without it. This class waits on its monitor, which also keeps a virtual
 * thread on its carrier. Thread-safe.
 */
public final class TaskQueue implements Executor {
    private final Supervisor supervisor;
    private final String work;
    private final ThreadFactory factory;
    private final int mostThreads;
    private final long idleMillis;

    @SuppressWarnings("JdkObsolete") // an ArrayDeque loses its elements if it fails to grow
    private final Queue<Runnable> tasks = new LinkedList<>();

    private int threads;
    private int idle;
    private boolean isThreadComing;
    private boolean isClosed;
    private @Nullable Thread newest;

    TaskQueue(Supervisor supervisor, String work, ThreadFactory factory, int mostThreads, long idleMillis) {
        this.supervisor = supervisor;
        this.work = work;
        this.factory = factory;
        this.mostThreads = mostThreads;
        this.idleMillis = idleMillis;
    }

    /** Adds a task, or throws a {@link RejectedExecutionException} if the queue is closed. */
    @Override
    public void execute(Runnable task) {
        if (!offer(task, Integer.MAX_VALUE)) {
            throw new RejectedExecutionException("the queue for " + work + " is closed");
        }
    }

    /** Adds a task and returns true, unless the queue is closed or so many tasks wait. */
    public synchronized boolean offer(Runnable task, int mostTasks) {
        if (isClosed || tasks.size() >= mostTasks) {
            return false;
        }
        tasks.add(task);
        callThread();
        return true;
    }

    /** Adds a task and returns true, unless the queue is closed or can start no thread for it now. */
    public synchronized boolean offerIfThreadComes(Runnable task) {
        return offer(task, Integer.MAX_VALUE) && (isThreadComing || !tasks.remove(task));
    }

    synchronized void callThread() {
        if (isThreadComing || tasks.isEmpty()) {
            return;
        }
        if (idle > 0) {
            isThreadComing = true;
            notify();
        } else if (threads < mostThreads) {
            startThread();
        }
    }

    private void startThread() {
        try {
            Thread thread = factory.newThread(new Worker());
            thread.start();
            newest = thread;
            threads++;
            isThreadComing = true;
        } catch (RuntimeException | OutOfMemoryError noThread) {
            supervisor.lacked(work, noThread);
        }
    }

    /* Returns null if the thread is to end. */
    @SuppressWarnings("WaitNotInLoop") // a thread that wakes without a task ends
    private synchronized @Nullable Runnable take(boolean isNew) {
        isThreadComing &= !isNew;
        if (tasks.isEmpty() && !isClosed) {
            idle++;
            try {
                wait(idleMillis);
            } catch (InterruptedException interruption) {
                // The thread takes a task or ends, as after any other wakeup.
            } finally {
                idle--;
                isThreadComing = false;
            }
        }
        Runnable task = tasks.poll();
        if (task == null) {
            threads--;
        }
        callThread();
        return task;
    }

    private final class Worker implements Runnable, BooleanSupplier {
        private boolean isNew = true;
        private @Nullable Runnable unfinished;

        @Override
        public void run() {
            supervisor.repeatHere(work, this);
        }

        @Override
        public boolean getAsBoolean() {
            boolean unused = Thread.interrupted(); // what one task has set must not disturb the next
            Runnable task = unfinished == null ? take(isNew) : unfinished;
            isNew = false;
            unfinished = null;
            if (task == null) {
                return false;
            }
            try {
                task.run();
            } catch (OutOfMemoryError shortage) {
                unfinished = task;
                throw shortage;
            }
            return true;
        }
    }

    /** Accepts no more tasks. The earlier ones still run, and each thread ends as soon as it is idle. */
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        callThread();
    }

    /** Waits until a closed serial queue has run its tasks, the timeout expires, or the thread is interrupted. A task of it does not wait. */
    public void awaitEnd(Duration patience) {
        Thread last;
        synchronized (this) {
            last = newest;
        }
        if (last == null || last == Thread.currentThread()) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try {
            last.join(Math.max(1, TimeUnit.MILLISECONDS.convert(patience))); // 0 would mean no timeout
        } catch (InterruptedException interruption) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
