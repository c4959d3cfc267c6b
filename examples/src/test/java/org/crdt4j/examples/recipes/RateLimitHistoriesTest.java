// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.crdt4j.examples.recipes.RateLimitHistory.LIMIT;
import static org.crdt4j.examples.recipes.RateLimitHistory.PODS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.crdt4j.examples.recipes.RateLimitHistory.Request;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the answers of the rate limit with those of its class in 1.4.0, and with what the earlier answers allow. */
@Tag("slow")
final class RateLimitHistoriesTest {

    /* Two clocks then differ by at most the default of maxSkew. */
    private static final Duration CLOCK_ERROR = Duration.ofSeconds(30);

    @Test
    @Tag("long")
    void withSteadyClocks_allAnswersAreThoseOfTheOldClass() {
        for (long seed : Scale.seeds(1, 10)) {
            assertEquals(
                    RateLimitHistory.of(seed, PODS, Duration.ZERO),
                    RateLimitHistory.of(seed, Math.floorMod(seed, PODS), Duration.ZERO),
                    "-Dcrdt4j.seed=" + seed);
        }
    }

    /* The classes can differ here. A restart prolongs a lease by at most its length, and that of the old class is only the rest of the window
     * at its last request. So a window can stay listed for longer, and then counts at the pods for whose clocks it has not ended. */
    @Test
    void withClocksThatAreSet_eachAnswerFollowsFromTheEarlierOnes() {
        for (long seed : Scale.seeds(1, 10)) {
            List<Request> requests = RateLimitHistory.of(seed, Math.floorMod(seed, PODS), CLOCK_ERROR);
            for (int count = 1; count <= requests.size(); count++) {
                checkLast(requests.subList(0, count), "-Dcrdt4j.seed=" + seed);
            }
        }
    }

    /* A request may count until its window ends by the clock that decides. It has to, unless it has ended by the clock of its own pod. */
    private static void checkLast(List<Request> requests, String run) {
        Request last = requests.get(requests.size() - 1);
        int possible = 0;
        int certain = 0;
        for (int index = 0; index < requests.size() - 1; index++) {
            Request earlier = requests.get(index);
            if (earlier.passes() && earlier.client().equals(last.client()) && earlier.endOfWindow() > last.clock()) {
                boolean hasEnded = requests.subList(index, requests.size()).stream()
                        .anyMatch(since -> last.time() + since.errors().get(earlier.pod()) >= earlier.endOfWindow());
                possible++;
                certain += hasEnded ? 0 : 1;
            }
        }
        assertTrue(
                last.passes() ? certain < LIMIT : possible >= LIMIT,
                run + ": " + last + " after " + certain + " to " + possible + " requests");
    }
}
