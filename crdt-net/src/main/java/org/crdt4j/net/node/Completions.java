// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks that may block for any time, without letting one wait for another. Before a thread runs a task, it calls one more thread if tasks
 * remain. So each blocked task takes a thread, while a burst of short ones shares a few. Thread-safe.
 */
final class Completions implements Executor {
    private static final long IDLE_SECONDS = 10;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isThreadComing = new AtomicBoolean();
    private final ThreadPoolExecutor pool;

    Completions(ThreadFactory threads) {
        pool = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!callThread()) {
            runTasks();
        }
    }

    /* Returns false if the system has no thread left. */
    private boolean callThread() {
        if (isThreadComing.compareAndSet(false, true)) {
            try {
                pool.execute(() -> {
                    isThreadComing.set(false);
                    runTasks();
                });
            } catch (OutOfMemoryError noThread) {
                isThreadComing.set(false);
                return false;
            }
        }
        return true;
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            if (!tasks.isEmpty()) {
                callThread();
            }
            task.run();
        }
    }

    /** Lets each thread end as soon as it is idle. Later tasks still run. */
    void close() {
        pool.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
    }
}
