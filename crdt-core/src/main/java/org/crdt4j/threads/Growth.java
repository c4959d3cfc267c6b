// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import java.util.concurrent.TimeUnit;

/** Decides when a pool may start a further thread. It needs no heap, and is used under the lock of its pool. */
final class Growth {

    static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MOST_DOUBLINGS = 16;

    private final int promptThreads;

    private long progressAt;
    private int round;
    private int stalls;
    private int granted;

    private long countedAt;
    private int countedTasks;
    private int overloads;
    private int grantedForOverload;

    private int failedStarts;
    private long failedAt;

    /**
     * Creates the state of a pool without threads.
     *
     * @param promptThreads so many threads start at once. Beyond them, one may start when no task has ended for a moment, two after the next such
     *     moment, then four and so on. So slow tasks share their threads, and tasks that wait for later ones soon all have one. Further
     *     threads also start while tasks arrive faster than they end, since their wait would otherwise grow without a bound.
     */
    Growth(int promptThreads, long now) {
        this.promptThreads = promptThreads;
        progressAt = now;
        countedAt = now - 2 * SECOND_NANOS;
    }

    /** Returns whether a pool with so many threads and waiting tasks may start another thread, which it then has to do. */
    boolean admits(int threads, int waitingTasks, long now) {
        if (isPaused(now)) {
            return false;
        } else if (threads < promptThreads || admitsForOverload(waitingTasks, now)) {
            return true;
        }
        if (granted == 0) {
            if (now - progressAt < MOMENT_NANOS) {
                return false;
            }
            round++;
            granted = 1 << stalls;
            stalls = Math.min(stalls + 1, MOST_DOUBLINGS);
            progressAt = now;
        }
        granted--;
        return true;
    }

    /* Four threads start after a second in which the queue has grown, eight after the next such second, and so on. A burst only makes it grow
     * once. The pool asks in every moment while a task waits, so an older count is that of an earlier queue. */
    private boolean admitsForOverload(int waitingTasks, long now) {
        long age = now - countedAt;
        if (age >= SECOND_NANOS) {
            boolean hasGrown = waitingTasks > countedTasks && age < 2 * SECOND_NANOS;
            overloads = hasGrown ? Math.min(overloads + 1, MOST_DOUBLINGS) : 0;
            grantedForOverload = hasGrown ? 2 << overloads : 0;
            countedAt = now;
            countedTasks = waitingTasks;
        }
        if (grantedForOverload == 0) {
            return false;
        }
        grantedForOverload--;
        return true;
    }

    /** Returns the number of moments without an end that have led to further threads. */
    int round() {
        return round;
    }

    /** Only a task that has lasted through such a moment ends the doubling. Short tasks between the waiting ones must not slow it down. */
    void taskEnded(int roundOfItsBegin, long now) {
        progressAt = now;
        if (roundOfItsBegin != round) {
            stalls = 0;
            granted = 0;
        }
    }

    /** Returns whether a start has failed a short time ago. The pause grows, since the JVM prints two lines for each failed start. */
    boolean isPaused(long now) {
        return failedStarts > 0 && now - failedAt < Shortage.pauseNanos(failedStarts - 1);
    }

    /** Returns whether this is the first failure since a thread has started. */
    boolean startFailed(long now) {
        failedAt = now;
        return ++failedStarts == 1;
    }

    boolean hasLastStartFailed() {
        return failedStarts > 0;
    }

    void threadStarted() {
        failedStarts = 0;
    }
}
