// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.crdt4j.platform.Logger;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/** All threads that an instance starts itself. They survive a lack of heap, and a thread that cannot be started is tried again. Thread-safe. */
final class Background implements AutoCloseable {

    final ThreadFailure failure;

    final Loop follower;
    final Loop keeper;
    final Loop alarm;
    final Loop upkeep;
    final Loop closing;

    final Executor opening;
    final Executor listeners;

    /* It completes futures, and so runs code of the application, which may wait for another of these futures. */
    final Workers receipts;

    private final String name;
    private final List<Workers> pools = new ArrayList<>();

    Background(String name) {
        this.name = name;
        failure = new ThreadFailure(
                Logger.named("org.crdt4j.kafka"),
                "the instance of '" + name + "'",
                "Close the instance and open it again, or restart the process");
        follower = new Loop(pool("follower", 1), "reading changes");
        keeper = new Loop(pool("keeper", 1), "writing states");
        alarm = new Loop(pool("alarm", 1), "looking for overdue states");
        upkeep = new Loop(pool("upkeep", 1), "the background work of shards");
        closing = new Loop(pool("closing", 1), "writing the last states");
        opening = pool("opening", Integer.MAX_VALUE);
        listeners = pool("listeners", 1);
        receipts = Workers.forFutures(name + "-receipts", failure);
        pools.add(receipts);
    }

    private Workers pool(String role, int limit) {
        Workers pool = new Workers(name + "-" + role, limit, failure);
        pools.add(pool);
        return pool;
    }

    /** Lets each thread end when it has no task. */
    @Override
    public void close() {
        pools.forEach(Workers::close);
    }

    /** A thread for one long task, which is called again after an error until it returns. */
    static final class Loop {

        private final Workers pool;
        private final String work;
        private volatile @Nullable Thread running;
        private volatile boolean hasReturned;

        private Loop(Workers pool, String work) {
            this.pool = pool;
            this.work = work;
        }

        void start(Runnable task) {
            pool.loop(work, () -> {
                running = Thread.currentThread();
                try {
                    task.run();
                    hasReturned = true;
                } finally {
                    running = null;
                }
            });
        }

        /** Waits for a task that is about to end, and returns whether it has returned. */
        boolean awaitEnd(long nanos) throws InterruptedException {
            pool.close();
            pool.awaitEnd(nanos);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return hasReturned;
        }

        /** Interrupts the task, and returns whether it was running. */
        boolean interrupt() {
            Thread thread = running;
            if (thread != null) {
                thread.interrupt();
            }
            return thread != null;
        }
    }
}
