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
 */
class ProtocolSimulationTest {

    private static final long SCHEDULES = Scale.of(125);
    private static final long SCHEDULES_WITH_BACKUPS = Scale.of(50);
    private static final long BROKEN_SCHEDULES = 600;
    private static final SyncRules RULES = new SyncRules();

    @Test
    @Tag("slow")
    void anySchedule_endsInTheValuesOfTheSpecificationEverywhere() {
        Long only = Long.getLong("crdt4j.seed");
        long first = only == null ? 0 : only;
        long end = only == null ? SCHEDULES : only + 1;
        SimulatedTotals totals = SimulatedTotals.NONE;
        for (long seed = first; seed < end; seed++) {
            totals = totals.plus(run(seed));
        }
        System.out.println("protocol simulation: no divergence in " + totals);
        if (only == null) {
            assertTrue(
                    totals.events() > 20 * SCHEDULES
                            && totals.collected() > SCHEDULES
                            && totals.scans() > SCHEDULES / 2
                            && totals.holes() > SCHEDULES
                            && totals.joiners() > SCHEDULES / 4
                            && totals.restarts() > SCHEDULES / 4
                            && totals.crashes() > SCHEDULES / 20
                            && totals.retirements() > SCHEDULES / 4
                            && totals.comebacks() > SCHEDULES / 8,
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
        Long only = Long.getLong("crdt4j.seed");
        long first = only == null ? 0 : only;
        long end = only == null ? SCHEDULES_WITH_BACKUPS : only + 1;
        SimulatedTotals totals = SimulatedTotals.NONE;
        for (long seed = first; seed < end; seed++) {
            try {
                totals = totals.plus(ProtocolSimulation.runRestoring(seed));
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " with backups failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
        System.out.println("protocol simulation with backups: no divergence in " + totals);
        assertTrue(
                only != null || totals.restored() > SCHEDULES_WITH_BACKUPS, "the schedules do not put it to the test");
    }

    @Test
    void deltasSince_bringAllThatAPeerLacks_inAnySchedule() {
        for (long seed = 0; seed < Scale.of(15); seed++) {
            try {
                ProtocolSimulation.runDeltas(seed);
            } catch (RuntimeException failure) {
                fail("schedule " + seed + " with deltas failed", failure);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(BrokenRules.class)
    @Tag("long")
    void everyRuleThatIsLeftOut_isNoticed(BrokenRules broken) {
        // Few schedules show this one, so the search begins near the first that does.
        long first = broken == BrokenRules.RETIRED_COUNTED_TWICE ? 600 : 0;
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
