// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.house.Scale;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.membership.MembershipCluster.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many memberships at once. A failure names the seed, which reproduces the run. */
@Tag("simulation")
final class MembershipSimulationTest {

    @Test
    void sameSeed_tellsTheSameStory() {
        assertEquals(story(7), story(7));
        assertNotEquals(story(7), story(8));
    }

    private static String story(long seed) {
        MembershipCluster cluster = new MembershipCluster(seed);
        cluster.loss = 0.2;
        List<Node> nodes = cluster.mesh(5);
        cluster.run(Duration.ofSeconds(10));
        nodes.get(2).up = false;
        cluster.run(Duration.ofSeconds(20));
        return cluster.trace();
    }

    @ParameterizedTest
    @CsvSource({"32,0,3", "64,0,3", "32,0.1,3", "64,0.1,15"})
    @Tag("long")
    void silentCrash_isFoundByAllInTime_inLargeClusters(int size, double loss, int seedsOfABuild) {
        silentCrash_isFoundByAllInTime(size, loss, seedsOfABuild);
    }

    @ParameterizedTest
    @CsvSource({"3,0,10", "8,0,10", "8,0.1,10"})
    @Tag("slow")
    void silentCrash_isFoundByAllInTime(int size, double loss, int seedsOfABuild) {
        long[] seeds = Scale.seeds(seedsOfABuild);
        int runs = seeds.length;
        long[] times = new long[runs];
        long[] first = new long[runs];
        for (int run = 0; run < runs; run++) {
            long seed = seeds[run];
            MembershipCluster cluster = new MembershipCluster(seed);
            List<Node> nodes = cluster.mesh(size);
            String story = "seed " + seed;
            assertTrue(cluster.runUntil(cluster::everybodyKnowsEverybody, Duration.ofSeconds(20)), story);
            cluster.loss = loss;
            cluster.run(Duration.ofSeconds(20));
            Node victim = nodes.get(Math.floorMod(seed, size));
            victim.up = false;
            long start = cluster.now;
            assertTrue(
                    cluster.runUntil(
                            () -> nodes.stream().anyMatch(node -> node.believes(victim) == MemberState.DEAD),
                            Duration.ofSeconds(20)),
                    story);
            first[run] = cluster.now - start;
            assertTrue(
                    cluster.runUntil(() -> cluster.everybodyBelieves(victim, MemberState.DEAD), Duration.ofSeconds(20)),
                    story);
            times[run] = cluster.now - start;
            cluster.run(Duration.ofSeconds(20));
            assertEquals(0, cluster.wronged(MemberState.DEAD), story);
        }
        Arrays.sort(times);
        Arrays.sort(first);
        String report = "median of the first to find out " + first[runs / 2] / 1e9 + " s, of the last "
                + times[runs / 2] / 1e9 + " s; the slowest " + times[runs - 1] / 1e9 + " s";
        assertTrue(times[runs / 2] <= Duration.ofSeconds(5).toNanos(), report);
        assertTrue(times[runs - 1] <= Duration.ofSeconds(8).toNanos(), report);
    }
}
