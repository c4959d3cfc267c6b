// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.concurrent.TimeUnit;

/**
 * Chooses the pauses of a repeated task. With many loaded spaces a round takes long, and the pause then grows, so that the task takes a twentieth
 * of a thread. A single slow round may only have waited, as for the garbage collector, so the shorter of the last two counts. Not thread-safe.
 */
final class Pace {

    private static final int FACTOR = 20;
    private static final long LONGEST_ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long intervalNanos;
    private long lastRoundNanos;

    Pace(long intervalNanos) {
        this.intervalNanos = intervalNanos;
    }

    /** Returns the nanoseconds until the next round. */
    long pauseAfter(long roundNanos) {
        long usual = Math.min(Math.min(roundNanos, lastRoundNanos), LONGEST_ROUND_NANOS);
        lastRoundNanos = roundNanos;
        return Math.max(intervalNanos, FACTOR * usual);
    }
}
