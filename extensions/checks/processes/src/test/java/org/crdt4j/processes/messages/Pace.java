// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.messages;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * The pauses between repeated calls. They are short for a number of calls after each fault has begun, and long afterwards. So a slow machine,
 * on which a fault takes longer, is not slowed down further by ever larger spaces. Thread-safe.
 */
public final class Pace {
    private static final int SLOW_FACTOR = 10;

    private final int quickCalls;
    private final int maxPauseMillis;
    private final AtomicInteger left = new AtomicInteger();

    public Pace(int quickCalls, int maxPauseMillis) {
        this.quickCalls = quickCalls;
        this.maxPauseMillis = maxPauseMillis;
        hurry();
    }

    /** Makes the next pauses short, and ends a long one. */
    public void hurry() {
        left.set(quickCalls);
    }

    public void pause(RandomGenerator random) {
        long millis = random.nextInt(maxPauseMillis);
        left.decrementAndGet();
        Waits.pause(millis);
        Waits.within(Duration.ofMillis(SLOW_FACTOR * millis), () -> left.get() > 0);
    }
}
