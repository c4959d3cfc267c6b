// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PaceTest {

    private static List<Long> pausesAfter(long... roundMillis) {
        Pace pace = new Pace(MILLISECONDS.toNanos(1_000));
        return LongStream.of(roundMillis)
                .mapToObj(round -> NANOSECONDS.toMillis(pace.pauseAfter(MILLISECONDS.toNanos(round))))
                .toList();
    }

    @Test
    void oneSlowRound_doesNotDelayTheNext() {
        assertEquals(List.of(1_000L, 1_000L, 1_000L), pausesAfter(2, 5_000, 2));
    }

    @Test
    void roundsThatStaySlow_takeATwentiethOfTheTime_withPausesOfAtMost20Seconds() {
        assertEquals(List.of(1_000L, 4_000L, 6_000L, 20_000L, 1_000L), pausesAfter(200, 300, 5_000, 5_000, 2));
    }
}
