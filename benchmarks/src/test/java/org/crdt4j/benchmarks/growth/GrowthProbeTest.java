// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The verdicts of the probe, on a clock that the jobs advance themselves. */
class GrowthProbeTest {

    private static final int SIZE = 1_000;
    private static final long STEP = 10_000;

    private final AtomicLong clock = new AtomicLong();

    private List<String> growing(Scenario.Jobs jobs) throws Exception {
        return GrowthProbe.measure(new Scenario("jobs", SIZE, jobs), clock::get).stream()
                .filter(GrowthProbe.Row::grows)
                .map(GrowthProbe.Row::job)
                .toList();
    }

    @Test
    void onlyQuadraticJobGrows() throws Exception {
        assertEquals(List.of("jobs: quadratic"), growing(trial -> {
            long size = trial.size();
            trial.measure("linear", () -> clock.addAndGet(STEP * size));
            trial.measure("sorting", () -> clock.addAndGet(STEP * size * Math.round(Math.log(size))));
            trial.measure("quadratic", () -> clock.addAndGet(STEP * size + 10 * size * size));
        }));
    }

    @Test
    void oneDisturbedTrialIsNoGrowth() throws Exception {
        AtomicInteger largeTrials = new AtomicInteger();
        assertEquals(List.of(), growing(trial -> {
            boolean isDisturbed = trial.size() > SIZE && largeTrials.incrementAndGet() == 1;
            trial.measure("linear", () -> clock.addAndGet(STEP * trial.size() * (isDisturbed ? 20 : 1)));
        }));
        assertEquals(2, largeTrials.get());
    }
}
