// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testing;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Draws the errors of clocks that jump in a simulation. */
public final class WrongClocks {

    /** A true time from which no error leads to before 1970. */
    public static final long PRESENT_MILLIS = 1_700_000_000_000L;

    private static final long[] LARGEST_ERRORS = {
        Duration.ofMinutes(3).toMillis(), Duration.ofDays(1).toMillis(), PRESENT_MILLIS - 60_000
    };

    private WrongClocks() {}

    /** {@return by how many milliseconds a clock is ahead from now on: none, or up to minutes, a day or decades in either direction} */
    public static long drawError(RandomGenerator random) {
        int kind = random.nextInt(LARGEST_ERRORS.length + 1);
        return kind == LARGEST_ERRORS.length ? 0 : random.nextLong(-LARGEST_ERRORS[kind], LARGEST_ERRORS[kind]);
    }
}
