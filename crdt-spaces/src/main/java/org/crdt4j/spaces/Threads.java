// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of open spaces. Code of the application runs only in those for listeners and receipts, so it cannot hold up the store. */
final class Threads {

    private static final int READERS = 4;
    private static final int SESSIONS = 8;

    /* so that upkeep which waits for the lock of a space does not hold up polling and unloading */
    private static final int TIMERS = 2;

    private final String name;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /* Such a pool adds a thread while another waits for a future, so a callback may wait for a confirmation. */
    private final ForkJoinPool listenerPool = callbacks("listeners");
    private final ForkJoinPool receiptPool = callbacks("receipts");

    final Executor listeners = task -> execute(listenerPool, task);
    final Executor receipts = task -> execute(receiptPool, task);
    final ExecutorService readers = workers("reader", READERS);
    final ExecutorService snapshots = workers("snapshots", 1);
    final ExecutorService sessions = workers("sessions", SESSIONS);
    final ExecutorService client = workers("client", 1);
    final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(TIMERS, daemons("timer"), new ThreadPoolExecutor.DiscardPolicy());

    Threads(String name) {
        this.name = name;
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private static void execute(ForkJoinPool pool, Runnable task) {
        try {
            pool.execute(task);
        } catch (RejectedExecutionException closed) {
            ForkJoinPool.commonPool().execute(task);
        }
    }

    private ForkJoinPool callbacks(String role) {
        int threads = Math.max(4, Runtime.getRuntime().availableProcessors());
        return new ForkJoinPool(threads, pool -> named(new ForkJoinWorkerThread(pool) {}, role), null, true);
    }

    private ExecutorService workers(String role, int most) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                most,
                most,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                daemons(role),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    void start(String role, Runnable task) {
        daemons(role).newThread(task).start();
    }

    private ThreadFactory daemons(String role) {
        return task -> named(new Thread(task), role);
    }

    private <T extends Thread> T named(T thread, String role) {
        thread.setName("crdt4j-spaces-" + name + "-" + role);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    }

    /** Lets the threads end. None is interrupted, since that would break a connection of the application's pool. */
    void close() {
        timer.shutdown();
        readers.shutdown();
        snapshots.shutdown();
        sessions.shutdown();
        client.shutdown();
        listenerPool.shutdown();
        receiptPool.shutdown();
    }
}
