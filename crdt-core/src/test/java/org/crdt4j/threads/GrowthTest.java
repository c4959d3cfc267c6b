// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import static org.crdt4j.threads.Growth.MOMENT_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When a pool starts a thread, in virtual time. */
final class GrowthTest {

    private final Growth growth = new Growth(4, 0);
    private int threads;

    private int threadsAt(long now) {
        return threadsAt(now, 1);
    }

    private int threadsAt(long now, int waitingTasks) {
        while (growth.admits(threads, waitingTasks, now)) {
            threads++;
        }
        return threads;
    }

    @Test
    void whileTasksEnd_onlyThePromptThreadsStart() {
        assertEquals(4, threadsAt(0));
        for (long now = 0; now < 1_000 * MOMENT_NANOS; now += MOMENT_NANOS - 1) {
            assertEquals(4, threadsAt(now));
            growth.taskEnded(0, now);
        }
    }

    @Test
    void whileNoTaskEnds_eachMomentAddsTwiceAsMany_untilAWaitingOneEnds() {
        List<Integer> counts = new ArrayList<>();
        for (int moment = 0; moment < 5; moment++) {
            counts.add(threadsAt(moment * MOMENT_NANOS));
        }
        assertEquals(List.of(4, 5, 7, 11, 19), counts);

        growth.taskEnded(0, 5 * MOMENT_NANOS);
        assertEquals(19, threadsAt(5 * MOMENT_NANOS));
        assertEquals(20, threadsAt(6 * MOMENT_NANOS));
    }

    @Test
    void whileTheQueueGrows_eachSecondAddsTwiceAsMany_butNotWhileItShrinks() {
        List<Integer> counts = new ArrayList<>();
        long now = 0;
        for (int waitingTasks : List.of(1, 140, 260, 370, 300, 200, 210)) {
            growth.taskEnded(0, now);
            counts.add(threadsAt(now, waitingTasks));
            now += Growth.SECOND_NANOS;
        }
        assertEquals(List.of(4, 8, 16, 32, 32, 32, 36), counts);
    }

    @Test
    void shortTasksOnTheAddedThreads_doNotEndTheDoubling() {
        for (int moment = 0; moment < 5; moment++) {
            threadsAt(moment * MOMENT_NANOS);
            growth.taskEnded(growth.round(), moment * MOMENT_NANOS);
        }
        assertEquals(19, threads);
    }

    @Test
    void failedStarts_areRepeatedAfterGrowingPauses() {
        List<Long> attempts = new ArrayList<>();
        for (long millis = 0; millis < 5_000; millis++) {
            long now = TimeUnit.MILLISECONDS.toNanos(millis);
            if (growth.admits(0, 1, now)) {
                assertEquals(attempts.isEmpty(), growth.startFailed(now));
                attempts.add(millis);
            }
        }
        assertEquals(List.of(0L, 50L, 150L, 350L, 750L, 1_550L, 3_150L, 4_750L), attempts);

        long end = TimeUnit.SECONDS.toNanos(5);
        assertFalse(growth.admits(0, 1, end));
        growth.threadStarted();
        assertTrue(growth.admits(1, 1, end));
    }
}
