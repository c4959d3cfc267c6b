// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

/** Measures for how long threads have been waiting for the pool while the store listens. All times are nanoseconds. Not thread-safe. */
final class PoolWait {
    private static final int MOST_STEPS = 5;

    private final long step;
    private long lastCheck;
    private long waited;

    /** The step is the longest time between two checks in a process that is not paused. */
    PoolWait(long step, long now) {
        this.step = step;
        lastCheck = now;
    }

    /**
     * Returns whether the wait shows that the pool has no other connection. A pause of the process counts as one step, since the pool could
     * serve no thread during that pause.
     *
     * @param isBlocked whether a thread is waiting, and the pool has served none since the last check
     */
    boolean isTooLong(boolean isBlocked, long now) {
        waited = isBlocked ? waited + Math.min(now - lastCheck, step) : 0;
        lastCheck = now;
        return waited >= MOST_STEPS * step;
    }
}
