// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

/** When the listening thread gives its connection back. */
final class PoolWaitTest {
    private final PoolWait wait = new PoolWait(200, 0);

    @Test
    void pausesOfTheProcess_areNoFullPool() {
        for (long start = 0; start < 30_000; start += 1_500) {
            assertFalse(wait.isTooLong(true, start + 1_300));
            assertFalse(wait.isTooLong(false, start + 1_500));
        }
    }

    @Test
    void fullPool_isNoticedAfterFiveSteps_alsoIfEachIsSlow() {
        for (int step = 1; step <= 5; step++) {
            assertEquals(step == 5, wait.isTooLong(true, step * 1_300L));
        }
    }

    @Test
    void frequentNotifications_doNotShortenTheWait() {
        for (long now = 1; now <= 1_000; now++) {
            assertEquals(now == 1_000, wait.isTooLong(true, now));
        }
    }
}
