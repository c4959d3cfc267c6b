// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import org.crdt4j.house.Scale;
import org.crdt4j.replica.store.SyncRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs production replicas through thousands of seeded schedules of all that a network and its machines may do. Replay one schedule
 * with {@code -Dtest=ProtocolSimulationTest -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale}.
 *
 * <p>Replicas join, restart, retire each other, lose their storage or are restored. After every message, each value must be that of
 * the events received. Some schedules draw a time to live, and check that the replicas agree, keep recent items and delete everything
 * in the end. In others the clocks jump both ways.
 */
@Tag("simulation")
@Tag("scale-4")
class ProtocolSimulationTest {

    private static final long[] SEEDS = Scale.seeds(13, 125);
    private static final long[] SEEDS_WITH_BACKUPS = Scale.seeds(5, 50);
    private static final long BROKEN_SCHEDULES = 600;
    private static final SyncRules RULES = new SyncRules();

    @Test
    @Tag("slow")
    void anySchedule_endsInTheValuesOfTheSpecificationEverywhere() {
        SimulatedTotals totals = SimulatedTotals.NONE;
        for (long seed : SEEDS) {
            totals = totals.plus(run(seed));
        }
        System.out.println("protocol simulation: no divergence in " + totals);
        if (!Scale.isReplay()) {
            assertTrue(
                    totals.events() > 20L * SEEDS.length
                            && totals.collected() > SEEDS.length
                            && totals.scans() > SEEDS.length / 2
                            && totals.holes() > SEEDS.length
                            && totals.joiners() > SEEDS.length / 4
                            && totals.restarts() > SEEDS.length / 4
                            && totals.crashes() > SEEDS.length / 20
                            && totals.retirements() > SEEDS.length / 4
                            && totals.comebacks() > SEEDS.length / 8,
                    () -> "the schedules do not put the protocol to the test");
        }
    }

    private static SimulatedTotals run(long seed) {
        try {
            return ProtocolSimulation.run(seed, RULES, false);
        } catch (RuntimeException failure) {
            return fail("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
        }
    }

    /** A count, too, is that of all that was done before and after. */
    @Test
    @Tag("slow")
    void machinesThatAreSetBack_loseNothing_thoughTheyWriteBeforeTheyMeetAPeer() {
        SimulatedTotals totals = SimulatedTotals.NONE;
        for (long seed : SEEDS_WITH_BACKUPS) {
            try {
                totals = totals.plus(ProtocolSimulation.runRestoring(seed));
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " with backups failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
        System.out.println("protocol simulation with backups: no divergence in " + totals);
        assertTrue(
                Scale.isReplay() || totals.restored() > SEEDS_WITH_BACKUPS.length,
                "the schedules do not put it to the test");
    }

    @Test
    @Tag("slow")
    void writesAndRemovals_holdAgainstAllThatTheyHaveSeen_whileClocksJump() {
        for (long seed : Scale.seeds(4, 40)) {
            try {
                ProtocolSimulation.runJumpingClocks(seed);
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " with jumping clocks failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
    }

    @Test
    void deltasSince_bringAllThatAPeerLacks_inAnySchedule() {
        for (long seed : Scale.seeds(2, 15)) {
            try {
                ProtocolSimulation.runDeltas(seed);
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " with deltas failed", failure);
            }
        }
    }

    @Test
    @Tag("long")
    void objectsWithATimeToLive_convergeAndExpireOnTime_inAnySchedule() {
        long[] seeds = Scale.seeds(3, 25);
        int expired = 0;
        for (long seed : seeds) {
            try {
                expired += ProtocolSimulation.runExpiring(seed);
            } catch (AssertionError | RuntimeException failure) {
                fail("schedule " + seed + " with expiry failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
        assertTrue(Scale.isReplay() || expired > seeds.length, "only " + expired + " items have expired");
    }

    @ParameterizedTest
    @EnumSource(BrokenRules.class)
    @Tag("long")
    @Tag("fixed-seeds")
    void everyRuleThatIsLeftOut_isNoticed(BrokenRules broken) {
        // Few schedules show this one, so the search begins near one that does.
        long first = broken == BrokenRules.RETIRED_COUNTED_TWICE ? 780 : 0;
        for (long seed = first; seed < first + BROKEN_SCHEDULES; seed++) {
            try {
                ProtocolSimulation.run(seed, broken.rules(), broken == BrokenRules.IDENTITY_REUSED);
            } catch (RuntimeException caught) {
                System.out.println("broken on purpose: " + broken + "; caught at seed " + seed + ": " + caught);
                return;
            }
        }
        fail(broken + ": not caught in " + BROKEN_SCHEDULES + " schedules");
    }
}
