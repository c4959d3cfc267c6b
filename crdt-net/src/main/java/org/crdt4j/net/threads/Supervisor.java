// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the threads of one node or storage, and catches what reaches the top of them. An {@link OutOfMemoryError} is a shortage, after which
 * the owner goes on. Any other error is a {@linkplain #failure failure}, and so is a shortage that may have left bookkeeping half done.
 *
 * <p>Recording an error needs no heap. The owner asks {@link #takeIncident} from time to time, and then repairs and logs what has happened.
 * Names of work must be constants of a class, since the first use of any other string literal needs heap. Thread-safe.
 */
public final class Supervisor {
    /** The pause after an error, which could recur at once. */
    private static final long PAUSE_NANOS = 100_000_000;

    private static final int PROBE_BYTES = 256;

    private final ThreadFactory factory;
    private final Runnable afterWork;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final List<TaskQueue> queues = new CopyOnWriteArrayList<>();
    private final FirstError shortage = new FirstError();
    private final FirstError failure = new FirstError();
    private volatile boolean hasIncident;
    private volatile boolean isFailureLogged;

    @SuppressWarnings("UnusedVariable") // the compiler would remove an allocation that is not stored
    private volatile byte @Nullable [] probe;

    static {
        // The first use of a class needs heap, so the handlers must not be the first.
        LockSupport.parkNanos(0);
        boolean unused = isShortage(new Error());
    }

    /** The first error of its kind, with the work that it has interrupted. */
    private static final class FirstError {
        private String work = "";
        private volatile @Nullable Throwable error;

        synchronized void set(String newWork, Throwable newError) {
            if (error == null) {
                work = newWork;
                error = newError;
            }
        }
    }

    /**
     * Creates a supervisor without threads.
     *
     * @param afterWork runs on a thread after an error, and at its end. It must not need heap
     */
    public Supervisor(ThreadFactory factory, Runnable afterWork) {
        this.factory = factory;
        this.afterWork = afterWork;
    }

    /** Starts a thread for a task that is not repeated. If no thread can be started, this throws, and the caller fails its work. */
    public void start(String work, Runnable task) {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        Thread thread = factory.newThread(() -> runOnce(work, task));
        try {
            threads.add(thread);
            thread.start();
        } catch (RuntimeException | Error e) {
            threads.remove(thread);
            throw e;
        }
    }

    private void runOnce(String work, Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            caught(work, e);
        } finally {
            afterWork.run();
        }
    }

    /** Starts a thread that repeats a round until it returns false. After a round that throws, the thread pauses and goes on. */
    public void repeat(String work, BooleanSupplier round) {
        start(work, () -> repeatHere(work, round));
    }

    /* Without heap, HotSpot may drop a compiled frame without running its handlers. This loop runs too seldom to be compiled. */
    void repeatHere(String work, BooleanSupplier round) {
        while (true) {
            try {
                runRounds(round);
                return;
            } catch (Throwable e) {
                afterWork.run();
                caught(work, e);
                boolean unused = Thread.interrupted(); // an interrupted thread would not pause
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private static void runRounds(BooleanSupplier round) {
        boolean isRunning = true;
        while (isRunning) {
            isRunning = round.getAsBoolean();
        }
    }

    /** Creates a queue whose tasks run one after the other, on a thread that ends after it has been idle for a time. */
    public TaskQueue serialQueue(String work, long idleMillis) {
        return add(new TaskQueue(this, work, factory, 1, idleMillis));
    }

    /** Creates a queue in which no task waits for another one, with threads of another factory. */
    public TaskQueue parallelQueue(String work, ThreadFactory ownFactory, long idleMillis) {
        return add(new TaskQueue(this, work, ownFactory, Integer.MAX_VALUE, idleMillis));
    }

    private TaskQueue add(TaskQueue queue) {
        queues.add(queue);
        return queue;
    }

    /** Returns the threads of {@link #start} and {@link #repeat}, some of which may have ended. */
    public Collection<Thread> threads() {
        return threads;
    }

    /** Throws an {@link OutOfMemoryError} if the heap is full. Work that would be reported if it were interrupted calls this first. */
    public void checkHeap() {
        probe = new byte[PROBE_BYTES];
    }

    /** Returns whether an error shows a shortage of heap or threads, which may pass. */
    public static boolean isShortage(Throwable error) {
        return error instanceof OutOfMemoryError;
    }

    /** Records an error in work that can start afresh, or that the owner can end as failed. */
    public void caught(String work, Throwable error) {
        if (isShortage(error)) {
            lacked(work, error);
        } else {
            failed(work, error);
        }
    }

    void lacked(String work, Throwable error) {
        shortage.set(work, error);
        hasIncident = true;
    }

    /** Records an error after which the owner cannot be sure that it works. */
    public void failed(String work, Throwable error) {
        failure.set(work, error);
        hasIncident = true;
    }

    /** Returns the first failure, as text; it stays for the life of this object. */
    public Optional<String> failure() {
        Throwable error = failure.error;
        return error == null ? Optional.empty() : Optional.of(failure.work + " was interrupted by " + error);
    }

    /** Returns whether an error was recorded since the previous call. */
    public boolean takeIncident() {
        if (!hasIncident) {
            return false;
        }
        hasIncident = false;
        return true;
    }

    /** Starts the threads that queues have failed to start. Another failure is a new incident. */
    public void retryStarts() {
        queues.forEach(TaskQueue::callThread);
    }

    /** Passes on the first shortage since the previous call, and the failure once, each with the name of its work. One thread at a time may call it. */
    public void log(BiConsumer<String, Throwable> ofShortage, BiConsumer<String, Throwable> ofFailure) {
        Throwable lack = shortage.error;
        if (lack != null) {
            ofShortage.accept(shortage.work, lack);
            shortage.error = null;
        }
        Throwable error = failure.error;
        if (error != null && !isFailureLogged) {
            ofFailure.accept(failure.work, error);
            isFailureLogged = true;
        }
    }
}
