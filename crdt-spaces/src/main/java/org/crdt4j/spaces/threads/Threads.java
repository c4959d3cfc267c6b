// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
import java.util.function.BiFunction;

/** The threads of open spaces. Code of the application runs only in those for listeners and receipts, so it cannot hold up the store. */
public final class Threads {

    private static final int READERS = 4;
    private static final int SESSIONS = 8;

    /* so that upkeep which waits for the lock of a space does not hold up polling and unloading */
    private static final int TIMERS = 2;

    private static final long LONGEST_FINISH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String name;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    private final List<ExecutorService> pools = new ArrayList<>();
    private final ExecutorService snapshotPool;
    public final Executor listeners;
    public final Executor receipts;
    public final Executor readers;
    public final Executor snapshots;
    public final Executor sessions;
    public final Executor client;
    public final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(TIMERS, daemons("timer"), new ThreadPoolExecutor.DiscardPolicy());

    /**
     * Creates the pools. Their threads start with their first tasks.
     *
     * @param choice returns the executor for a role, given its pool; a simulation has its own
     */
    public Threads(String name, BiFunction<String, Executor, Executor> choice) {
        this.name = name;
        listeners = choice.apply("listeners", callbacks("listeners"));
        receipts = choice.apply("receipts", callbacks("receipts"));
        readers = choice.apply("reader", workers("reader", READERS));
        snapshotPool = workers("snapshots", 1);
        snapshots = choice.apply("snapshots", snapshotPool);
        sessions = choice.apply("sessions", workers("sessions", SESSIONS));
        client = choice.apply("client", workers("client", 1));
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private static void execute(ForkJoinPool pool, Runnable task) {
        try {
            pool.execute(task);
        } catch (RejectedExecutionException closed) {
            ForkJoinPool.commonPool().execute(task);
        }
    }

    /* Such a pool adds a thread while another waits for a future, so a callback may wait for a confirmation. */
    private Executor callbacks(String role) {
        int threads = Math.max(4, Runtime.getRuntime().availableProcessors());
        ForkJoinPool pool =
                new ForkJoinPool(threads, owner -> named(new ForkJoinWorkerThread(owner) {}, role), null, true);
        pools.add(pool);
        return task -> execute(pool, task);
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
        pools.add(pool);
        return pool;
    }

    public void start(String role, Runnable task) {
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

    /** Waits briefly for the snapshots that are due. Otherwise a log that only short-lived processes write would grow forever. */
    public void finishSnapshots(Duration patience) {
        snapshotPool.shutdown();
        try {
            boolean unused = snapshotPool.awaitTermination(
                    Math.min(LONGEST_FINISH_NANOS, patience.toNanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets the threads end. None is interrupted, since that would break a connection of the application's pool. */
    public void close() {
        timer.shutdown();
        pools.forEach(ExecutorService::shutdown);
    }
}
