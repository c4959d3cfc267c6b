// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.fail;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs replicas with texts through seeded schedules. Replay one with {@code -Dtest=TextSimulationTest -Dcrdt4j.seed=SEED}; run more with
 * {@code -Dcrdt4j.scale=NUMBER}.
 */
@Tag("simulation")
class TextSimulationTest {

    private static final long[] SEEDS = Scale.seeds(3, 30);

    @Test
    void texts_areTheSameEverywhere() {
        for (long seed : SEEDS) {
            try {
                ProtocolSimulation.runTexts(seed);
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
    }
}
