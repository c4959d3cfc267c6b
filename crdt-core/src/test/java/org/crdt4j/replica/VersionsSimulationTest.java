// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs replicas of which some lack types that others have through seeded schedules. Replay one with {@code -Dtest=VersionsSimulationTest
 * -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale=NUMBER}.
 */
@Tag("slow")
@Tag("simulation")
class VersionsSimulationTest {

    private static final long[] SEEDS = Scale.seeds(1, 20);

    @Test
    void whateverSomeCannotRead_isThereWhenAllCanReadIt(@TempDir Path folder) {
        for (long seed : SEEDS) {
            try {
                ProtocolSimulation.runMixed(seed, folder.resolve("export.crdt"));
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
    }
}
