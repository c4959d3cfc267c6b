// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/**
 * Runs replicas without a storage, which end and take over identities from one another, through seeded schedules. Replay one with {@code
 * -Dtest=SuccessionSimulationTest -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale=NUMBER}.
 */
class SuccessionSimulationTest {

    private static final long SCHEDULES = Scale.of(50);

    @Test
    void whoeverActsUnderAnIdentity_endsInTheValuesOfTheSpecification() {
        Long only = Long.getLong("crdt4j.seed");
        long first = only == null ? 0 : only;
        long end = only == null ? SCHEDULES : only + 1;
        SimulatedTotals totals = SimulatedTotals.NONE;
        for (long seed = first; seed < end; seed++) {
            try {
                totals = totals.plus(ProtocolSimulation.runSuccessions(seed));
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
        System.out.println("simulation of successions: no divergence in " + totals);
        assertTrue(only != null || totals.restarts() > SCHEDULES, "too few replicas have ended");
    }
}
