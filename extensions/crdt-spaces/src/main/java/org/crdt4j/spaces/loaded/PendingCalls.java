// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.replica.ListenerCalls;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/** Runs the calls of listeners that no writing thread makes, and lets closing wait for the calls that are pending. Thread-safe. */
public final class PendingCalls implements Executor {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final ThreadLocal<@Nullable PendingCalls> CALLING = new ThreadLocal<>();

    private final Executor callbacks;
    private final AtomicInteger tasks = new AtomicInteger();

    /* The first use of a thread-local variable by a thread needs heap. Later ones find its entry. */
    private final Runnable prepareThread = CALLING::get;
    private final Runnable forgetEmptyQueues = this::forgetEmptyQueues;

    /* The queues of replaced spaces that still have calls. The last of these move the listeners to the successor. */
    private final Set<ListenerCalls> replaced = ConcurrentHashMap.newKeySet();

    PendingCalls(Executor callbacks) {
        this.callbacks = callbacks;
    }

    @Override
    public void execute(Runnable task) {
        tasks.incrementAndGet();
        try {
            callbacks.execute(() -> run(task));
        } catch (RuntimeException | Error refusal) {
            tasks.decrementAndGet();
            throw refusal;
        }
    }

    private void run(Runnable task) {
        Shortage.outlast(prepareThread);
        PendingCalls outer = CALLING.get();
        CALLING.set(this);
        try {
            task.run();
        } finally {
            CALLING.set(outer);
            tasks.decrementAndGet();
        }
        Shortage.outlast(forgetEmptyQueues);
    }

    /** Records the queue of a space that has left the cache for a successor. */
    void replaced(ListenerCalls queue) {
        replaced.add(queue);
        if (queue.waiting() == 0) {
            replaced.remove(queue);
        }
    }

    private void forgetEmptyQueues() {
        if (!replaced.isEmpty()) {
            replaced.removeIf(queue -> queue.waiting() == 0);
        }
    }

    /** Whether the current thread is running one of the tasks. */
    boolean isCallingHere() {
        return CALLING.get() == this;
    }

    /** Waits for at most some time until these spaces and the replaced ones have no pending call. Returns the time that is left. */
    long await(List<LoadedSpace> loaded, long nanos) {
        long end = System.nanoTime() + nanos;
        while (hasCalls(loaded)
                && end - System.nanoTime() > 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return end - System.nanoTime();
    }

    /* The tasks are read last, since a call leaves its queue when a task begins to make it. */
    private boolean hasCalls(List<LoadedSpace> loaded) {
        return replaced.stream().anyMatch(queue -> queue.waiting() > 0)
                || loaded.stream()
                        .anyMatch(each -> each.replica().listenerCalls().waiting() > 0)
                || tasks.get() > 0;
    }
}
