// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.time.Duration;

/**
 * The sizes and the length of a run. All numbers are for the three pods together.
 *
 * @param users the connected users
 * @param clients the clients of the rate limit
 * @param tokens the revoked tokens
 * @param rate how often each of the measured calls is made in a second
 * @param windowSeconds the length of a window of the rate limit
 */
record Extent(int users, int clients, int tokens, int rate, int windowSeconds) {

    static final int PODS = 3;
    static final int WINDOWS = 3;
    static final Extent REAL = new Extent(50_000, 100_000, 200_000, 3_000, 60);

    static Extent parse(String text) {
        String[] numbers = text.split(",", -1);
        return new Extent(
                Integer.parseInt(numbers[0]),
                Integer.parseInt(numbers[1]),
                Integer.parseInt(numbers[2]),
                Integer.parseInt(numbers[3]),
                Integer.parseInt(numbers[4]));
    }

    String text() {
        return users + "," + clients + "," + tokens + "," + rate + "," + windowSeconds;
    }

    Duration window() {
        return Duration.ofSeconds(windowSeconds);
    }

    /** Returns the time whose requests do not count. It begins with the first window, whose end is therefore measured. */
    Duration warmUp() {
        return window().multipliedBy(3).dividedBy(4);
    }

    /** Returns the time of the warm-up and the measured windows together. */
    Duration length() {
        return warmUp().plus(window().multipliedBy(WINDOWS));
    }

    /** Returns whether a time since the start is in the first twelfth of a window, when the previous one has just ended. */
    boolean followsAnEnd(long nanos) {
        return nanos % window().toNanos() < window().toNanos() / 12;
    }
}
