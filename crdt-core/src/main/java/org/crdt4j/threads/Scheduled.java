// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A delayed or repeated task of some {@link Workers}. Neither a failed run nor a lack of heap between two runs loses it. Thread-safe. */
public final class Scheduled {

    /** What a round returns if there is to be no further one. */
    static final long NO_MORE = -1;

    /* about 70 years, so that differences of times do not overflow */
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

    /* The timer uses these two under its monitor. */
    long dueAt;
    long number;

    final Retry handOver;

    private final Workers pool;
    private final String work;
    private final LongSupplier round;
    private final long nanosAfterFailure;
    private final Retry reschedule;
    private volatile long nextNanos;
    private volatile boolean isCancelled;

    /* used by one run at a time */
    private int failures;

    /**
     * Creates a task that is not started.
     *
     * @param round does the work, and returns the nanoseconds until the next round, or {@link #NO_MORE}
     * @param nanosAfterFailure the pause after a round that has thrown; with {@link #NO_MORE}, only a shortage leads to another round
     */
    Scheduled(Workers pool, String work, LongSupplier round, long nanosAfterFailure) {
        this.pool = pool;
        this.work = work;
        this.round = round;
        this.nanosAfterFailure = nanosAfterFailure;
        Resumable run = new Resumable() {
            @Override
            public void run() {
                runRound();
            }

            @Override
            public void failed(Throwable failure) {
                roundFailed(failure);
            }
        };
        handOver = new Retry(() -> pool.execute(run));
        reschedule = new Retry(() -> start(nextNanos));
    }

    static long nanos(Duration time) {
        return Math.max(0, TimeUnit.NANOSECONDS.convert(time));
    }

    void start(long delayNanos) {
        Timer.SHARED.add(this, Math.min(delayNanos, LONGEST_NANOS));
    }

    void runRound() {
        if (!isCancelled) {
            long next = round.getAsLong();
            failures = 0;
            goOnAfter(next);
        }
    }

    private void roundFailed(Throwable failure) {
        if (failures == 0 || failure instanceof Error) {
            pool.failure.survived(work, failure);
        }
        long pause = Shortage.pauseNanos(failures++);
        goOnAfter(nanosAfterFailure == NO_MORE && Shortage.isCauseOf(failure) ? pause : nanosAfterFailure);
    }

    private void goOnAfter(long next) {
        if (next < 0) {
            cancel();
        } else {
            nextNanos = next;
            reschedule.run();
        }
    }

    boolean isCancelled() {
        return isCancelled;
    }

    /** Prevents further runs. It does not wait for one that is under way. */
    public void cancel() {
        isCancelled = true;
        Timer.SHARED.remove(this);
        pool.forget(this);
    }
}
