// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.Faults.Incident;
import org.crdt4j.replica.BrokenRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs clusters of real nodes through random schedules with all {@link Faults}. Replay one schedule with {@code
 * -Dtest=ClusterSimulationTest -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale}.
 */
@Tag("simulation")
@Tag("scale-4")
final class ClusterSimulationTest {

    private static final long[] SEEDS = Scale.seeds(4, 250);
    private static final long BROKEN_SCHEDULES = 600;

    @Test
    @Tag("slow")
    void anySchedule_keepsAllPromises() {
        long updates = 0;
        long frames = 0;
        long handedOver = 0;
        long reported = 0;
        Map<Incident, Integer> incidents = new EnumMap<>(Incident.class);
        for (ClusterSchedule.Story story : runInParallel(SEEDS)) {
            updates += story.updates();
            frames += story.frames();
            handedOver += story.handedOver();
            reported += story.reported();
            story.incidents().forEach((incident, count) -> incidents.merge(incident, count, Integer::sum));
        }
        System.out.println("cluster simulation: every promise kept in " + SEEDS.length + " schedules, " + updates
                + " updates, " + frames + " frames, " + incidents + ", "
                + handedOver + " orderly stops without remaining changes and " + reported + " with some");
        // The few schedules of the gate cannot have every incident.
        if (Scale.isFull() && !Scale.isReplay()) {
            assertTrue(handedOver > 0 && reported > 0, "orderly stops have to end in both ways");
            assertTrue(
                    updates > 10L * SEEDS.length && incidents.keySet().equals(Set.of(Incident.values())),
                    () -> "the schedules do not put the cluster to the test");
            assertEquals(
                    2,
                    LongStream.of(SEEDS)
                            .filter(seed -> ClusterSchedule.balancer(seed) == SimulatedCluster.Balancer.HIDES_SOURCE)
                            .mapToObj(ClusterSchedule::isRoundRobin)
                            .distinct()
                            .count(),
                    "a random balancer and a round robin have to hide the source");
        }
    }

    private static List<ClusterSchedule.Story> runInParallel(long... seeds) {
        return LongStream.of(seeds)
                .parallel()
                .mapToObj(ClusterSimulationTest::run)
                .toList();
    }

    private static ClusterSchedule.Story run(long seed) {
        try {
            return ClusterSchedule.run(seed, null);
        } catch (RuntimeException failure) {
            return fail("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
        }
    }

    @Test
    @Tag("slow")
    void sameSeed_isTheSameStoryBitForBit() {
        int seeds = Scale.isFull() ? 5 : 1;
        List<ClusterSchedule.Story> besideOthers =
                runInParallel(LongStream.rangeClosed(0, seeds).toArray());
        for (int seed = 0; seed < seeds; seed++) {
            ClusterSchedule.Story story = run(seed);
            assertEquals(story, besideOthers.get(seed), "seed " + seed);
            assertNotEquals(story.traceHash(), besideOthers.get(seed + 1).traceHash());
        }
    }

    /* These schedules retire no replica, and their objects fit into one message; the simulation of the core covers the rules for that. */
    @ParameterizedTest
    @EnumSource(
            value = BrokenRules.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SENT_APART", "RETIRED_COUNTED_TWICE", "RETIRED_TOO_EARLY", "WAITING_TAKEN_FOR_DONE"})
    @Tag("long")
    @Tag("fixed-seeds")
    void everyRuleThatIsLeftOut_isNoticed(BrokenRules broken) {
        // Few schedules reveal these two, so the search starts near the first one that does.
        long first = broken == BrokenRules.NO_FLOOR ? 1_140 : broken == BrokenRules.FLOOR_NOT_INHERITED ? 200 : 0;
        for (long seed = first; seed < first + BROKEN_SCHEDULES; seed++) {
            try {
                ClusterSchedule.run(seed, broken);
            } catch (RuntimeException caught) {
                System.out.println("broken on purpose: " + broken + "; caught at seed " + seed + ": " + caught);
                return;
            }
        }
        fail(broken + ": not caught in " + BROKEN_SCHEDULES + " schedules");
    }
}
