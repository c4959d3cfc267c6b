// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The thread of a node that calls listeners of the application, so that a slow one delays neither the network nor writers. It exists only
 * while there is something to call. Thread-safe.
 */
final class ListenerThread implements Executor {

    private static final int MAX_EVENTS = 10_000;
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor thread;
    private volatile @Nullable Thread running;

    ListenerThread(ThreadFactory threads) {
        thread = new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread made = threads.newThread(task);
            running = made;
            return made;
        });
        thread.allowCoreThreadTimeOut(true);
    }

    /** Runs a task after all earlier ones. The monitor keeps a virtual thread on its carrier while it waits for the pool's locks. */
    @Override
    public synchronized void execute(Runnable task) {
        thread.execute(task);
    }

    /** Queues the report of a node's event. Returns false, and drops the event, if too many wait or the node is closed. */
    boolean offer(Runnable event) {
        if (thread.getQueue().size() >= MAX_EVENTS) {
            return false;
        }
        try {
            execute(event);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    /**
     * Accepts no more tasks, and waits until the earlier ones are done, the timeout expires, or the thread is interrupted. Does not wait if
     * a listener closes its own node.
     */
    void close(Duration patience) {
        thread.shutdown();
        if (Thread.currentThread() == running) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try {
            thread.awaitTermination(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interruption) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
