// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;

/**
 * Completes futures, and so runs the stages of the application, without letting one future wait for the stages of others. Thread-safe.
 *
 * <p>A pool gets each completion. While that pool is full, a virtual thread gets it too, and the first to begin runs it. Either alone could
 * be late: the pool behind slow stages, and a virtual thread behind those of the application that compute.
 */
public final class Completions {
    private final String name;
    private final Workers pool;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /* the tasks that wait or run in the pool */
    private final AtomicInteger pooled = new AtomicInteger();

    public Completions(String name, ThreadFailure failure) {
        this.name = name;
        pool = Workers.forFutures(name, failure);
    }

    /** Runs a completion soon. It does not wait for a thread, since all threads of the process may be waiting for such futures. */
    public void run(Runnable completion) {
        if (pool.isClosed() || pool.lacksThreads()) {
            completion.run();
            return;
        }
        AtomicBoolean hasBegun = new AtomicBoolean();
        Runnable once = () -> {
            if (!hasBegun.getAndSet(true)) {
                Shortage.outlast(completion);
            }
        };
        pool.execute(() -> {
            try {
                once.run();
            } finally {
                pooled.decrementAndGet();
            }
        });
        if (pooled.incrementAndGet() > Workers.PROMPT_THREADS_FOR_FUTURES) {
            startVirtualThread(once);
        }
    }

    private void startVirtualThread(Runnable task) {
        try {
            Thread thread = Thread.ofVirtual()
                    .name(name)
                    .inheritInheritableThreadLocals(false)
                    .unstarted(task);
            thread.setContextClassLoader(loader);
            thread.start();
        } catch (OutOfMemoryError _) {
            // The pool has the task too.
        }
    }

    /** Lets the threads end when they have completed the last futures. */
    public void close() {
        pool.close();
    }
}
