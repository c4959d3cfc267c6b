// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs replicas without a storage, which end and take over identities from one another, through seeded schedules. Replay one with {@code
 * -Dtest=SuccessionSimulationTest -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale=NUMBER}.
 */
@Tag("simulation")
class SuccessionSimulationTest {

    private static final long[] SEEDS = Scale.seeds(5, 50);

    @Test
    void whoeverActsUnderAnIdentity_endsInTheValuesOfTheSpecification() {
        SimulatedTotals totals = SimulatedTotals.NONE;
        for (long seed : SEEDS) {
            try {
                totals = totals.plus(ProtocolSimulation.runSuccessions(seed));
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
        System.out.println("simulation of successions: no divergence in " + totals);
        assertTrue(Scale.isReplay() || totals.restarts() > SEEDS.length, "too few replicas have ended");
    }
}
