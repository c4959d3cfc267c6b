// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/** The errors of a clock that jumps both ways. */
final class ClockErrors {

    private static final List<Duration> SIZES =
            List.of(Duration.ZERO, Duration.ofSeconds(90), Duration.ofHours(5), Duration.ofDays(400));

    private ClockErrors() {}

    static Duration draw(Random random) {
        return SIZES.get(random.nextInt(SIZES.size())).multipliedBy(random.nextBoolean() ? 1 : -1);
    }
}
