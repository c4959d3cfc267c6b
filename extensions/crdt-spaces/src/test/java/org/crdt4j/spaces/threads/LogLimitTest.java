// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Each kind of problem is logged once a minute. */
final class LogLimitTest {

    private long seconds;
    private final LogLimit limit = new LogLimit(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void frequentProblem_hidesNoOther_andIsAdmittedEachMinute() {
        for (; seconds < 600; seconds++) {
            assertTrue(limit.admits("cannot poll") == (seconds % 60 == 0), "after " + seconds + " s");
        }
        assertTrue(limit.admits("cannot store"));
    }

    @Test
    void problemsOfDifferentSpaces_areOfOneKind() {
        assertTrue(limit.admits("space 'ann' cannot be served"));
        assertFalse(limit.admits("space 'bob' cannot be served"));
    }

    @Test
    void problemThatCouldNotBeLogged_isAdmittedAgain() {
        assertTrue(limit.admits("cannot store"));
        limit.forget("cannot store");
        assertTrue(limit.admits("cannot store"));
    }
}
