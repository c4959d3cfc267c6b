// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters too large for a full mesh, on virtual time. A failure names the seed. */
@Tag("slow")
final class LargeClusterTest {

    /* A cluster is large from 34 nodes on. */
    private static final int SIZE = Scale.isFull() ? 60 : 36;

    private static SimulatedCluster<FakeReplica> cluster(long seed, int count) {
        SimulatedCluster<FakeReplica> cluster = new SimulatedCluster<>(seed, FakeReplica::new);
        for (int port = 1; port <= count; port++) {
            cluster.add(port, 1);
        }
        return cluster;
    }

    private static List<SimulatedNode<FakeReplica>> nodes(SimulatedCluster<FakeReplica> cluster) {
        return cluster.nodes().stream().filter(node -> node.up).toList();
    }

    private static boolean isConnected(List<SimulatedNode<FakeReplica>> nodes) {
        Map<ReplicaId, SimulatedNode<FakeReplica>> byId = new HashMap<>();
        nodes.forEach(node -> byId.put(node.replica.id(), node));
        Set<ReplicaId> reached = new HashSet<>();
        Deque<ReplicaId> next = new ArrayDeque<>(List.of(nodes.get(0).replica.id()));
        while (!next.isEmpty()) {
            ReplicaId id = next.remove();
            if (byId.containsKey(id) && reached.add(id)) {
                byId.get(id)
                        .engine
                        .roster()
                        .links()
                        .forEach(link ->
                                next.add(Objects.requireNonNull(link.peer).replica()));
            }
        }
        return reached.size() == nodes.size();
    }

    private static SimulatedCluster<FakeReplica> settled(long seed, int count) {
        var cluster = cluster(seed, count);
        cluster.run(Duration.ofSeconds(Scale.isFull() ? 60 : 30));
        return cluster;
    }

    private static boolean allHave(SimulatedCluster<FakeReplica> cluster, String word) {
        return cluster.nodes().stream().allMatch(node -> !node.up || node.replica.has(word));
    }

    private static boolean allCount(SimulatedCluster<FakeReplica> cluster, int present) {
        return nodes(cluster).stream()
                .allMatch(node -> node.engine.stats().membership().present() == present);
    }

    @Test
    void largeCluster_hangsTogetherThoughNobodyHasManyLinks() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, SIZE);
            String story = "seed " + seed;
            assertTrue(allCount(cluster, SIZE - 1), story);
            for (var node : nodes(cluster)) {
                int links = node.engine.roster().size();
                assertTrue(links >= 4 && links <= 25, () -> story + ": " + links + " links");
                assertEquals(0, node.engine.stats().membership().deaths(), story);
            }
            assertTrue(isConnected(nodes(cluster)), story);
            long dials = cluster.dials;
            long frames = cluster.frames;
            cluster.run(Duration.ofSeconds(60));
            assertTrue(cluster.dials - dials < SIZE * 4L, () -> story + ": dials, " + (cluster.dials - dials));
            assertTrue(
                    cluster.frames - frames < SIZE * 60L * 7, () -> story + ": frames, " + (cluster.frames - frames));
        }
    }

    @Test
    void changes_takeATreeOnceItHasGrown() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, SIZE);
            String story = "seed " + seed;
            for (int i = 0; i < 20; i++) {
                nodes(cluster).get(i).replica.add("warm-up-" + i);
                cluster.run(Duration.ofMillis(300));
            }
            long pushes = cluster.pushes;
            for (int i = 0; i < 20; i++) {
                String word = "w" + i;
                nodes(cluster).get(SIZE / 20 * i).replica.add(word);
                assertTrue(cluster.runUntil(() -> allHave(cluster, word), Duration.ofSeconds(1)), story);
                cluster.run(Duration.ofMillis(300));
            }
            double each = (cluster.pushes - pushes) / 20.0;
            assertTrue(each < 1.5 * (SIZE - 1), () -> story + ": " + each + " pushes among " + SIZE + " nodes");
        }
    }

    @Test
    @Tag("long")
    void treeThatBreaks_isMended() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, 60);
            String story = "seed " + seed;
            for (int i = 0; i < 20; i++) {
                nodes(cluster).get(i).replica.add("warm-up-" + i);
                cluster.run(Duration.ofMillis(300));
            }
            for (int i = 0; i < 12; i++) {
                cluster.nodes().get(2 + 5 * i).crash();
            }
            nodes(cluster).get(0).replica.add("x");
            assertTrue(cluster.runUntil(() -> allHave(cluster, "x"), Duration.ofSeconds(3)), story);
            assertTrue(cluster.runUntil(() -> allCount(cluster, 47), Duration.ofSeconds(20)), story);
            cluster.run(Duration.ofSeconds(20));
            assertTrue(isConnected(nodes(cluster)), story);
        }
    }

    @Test
    @Tag("long")
    void silentCrash_isFoundByAll() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, 60);
            cluster.nodes().get(9).crash();
            assertTrue(cluster.runUntil(() -> allCount(cluster, 58), Duration.ofSeconds(8)), "seed " + seed);
        }
    }

    private static long suspicions(SimulatedCluster<FakeReplica> cluster) {
        return nodes(cluster).stream()
                .mapToLong(node -> node.engine.stats().membership().suspicions())
                .sum();
    }

    @Test
    @Tag("long")
    void lostLink_isNoLastingSuspicion() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, 40);
            var one = nodes(cluster).get(7);
            var other = nodes(cluster).stream()
                    .filter(node -> one.engine.roster().link(node.replica.id()) != null)
                    .findAny()
                    .orElseThrow();
            cluster.cutOrHeal(one, other);
            cluster.cutOrHeal(other, one);
            cluster.run(Duration.ofSeconds(15));
            cluster.heal();
            cluster.run(Duration.ofSeconds(15));
            long before = suspicions(cluster);
            cluster.run(Duration.ofMinutes(2));
            assertEquals(before, suspicions(cluster), "seed " + seed);
        }
    }

    @Test
    @Tag("long")
    void linkThatStandsStillInOneDirection_isReplacedOnce() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, SIZE);
            int links = Scale.isFull() ? 12 : 4;
            int stuck = 0;
            for (var node : nodes(cluster)) {
                var end = node.ends.values().stream()
                        .filter(each -> !each.link.dialed
                                && Objects.requireNonNull(each.other)
                                                .node
                                                .replica
                                                .id()
                                                .compareTo(node.replica.id())
                                        < 0)
                        .findFirst();
                if (end.isPresent() && stuck < links) {
                    stuck++;
                    Objects.requireNonNull(end.get().other).lastArrival = cluster.now + 6_000_000_000L;
                    int before = node.losses;
                    cluster.run(Duration.ofSeconds(8));
                    int losses = node.losses - before;
                    assertTrue(losses <= 4, "seed " + seed + ": " + losses + " links lost by one node");
                }
            }
            assertEquals(links, stuck, "seed " + seed);
            assertEquals(0, suspicions(cluster), "seed " + seed);
        }
    }

    @Test
    @Tag("long")
    void linksThatStandStill_hardlyMakeAnybodySuspicious() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, 60);
            cluster.resent = 0.1;
            cluster.run(Duration.ofMinutes(2));
            assertEquals(0, suspicions(cluster), "seed " + seed);
            cluster.resent = 0.3;
            cluster.run(Duration.ofMinutes(1));
            long before = suspicions(cluster);
            cluster.run(Duration.ofMinutes(2));
            String story = "seed " + seed + ": " + (suspicions(cluster) - before) + " suspicions";
            assertTrue(suspicions(cluster) - before < 5, story);
            assertTrue(allCount(cluster, 59), story);
        }
    }

    @Test
    @Tag("long")
    void newcomer_tellsNobodyWhatAllKnow() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            var cluster = settled(seed, 60);
            long before = cluster.bytes;
            cluster.run(Duration.ofSeconds(10));
            long idle = cluster.bytes - before;
            cluster.add(61, 1, 2);
            cluster.run(Duration.ofSeconds(10));
            long cost = cluster.bytes - before - 2 * idle;
            assertTrue(cost < 45_000, cost + " bytes for one more, seed " + seed);
        }
    }

    @Test
    @Tag("long")
    void sidesOfAPartition_meetAgain() {
        var cluster = settled(1, SIZE);
        cluster.nodes().subList(0, 20).forEach(node -> node.side = 1);
        cluster.run(Duration.ofSeconds(60));
        assertTrue(cluster.nodes().subList(0, 20).stream()
                .allMatch(node -> node.engine.stats().membership().present() == 19));
        cluster.nodes().get(0).replica.add("one side");
        cluster.nodes().get(30).replica.add("other side");
        cluster.nodes().forEach(node -> node.side = 0);
        assertTrue(cluster.runUntil(
                () -> allHave(cluster, "one side") && allHave(cluster, "other side"), Duration.ofSeconds(10)));
        assertTrue(cluster.runUntil(() -> allCount(cluster, SIZE - 1), Duration.ofSeconds(30)));
    }

    @Test
    @Tag("long")
    void sidesOfAPartition_meetAgain_thoughTheSeedIsGone() {
        for (int side : new int[] {10, 25}) {
            var cluster = settled(side, 60);
            cluster.nodes().get(0).crash();
            cluster.nodes().subList(0, side).forEach(node -> node.side = 1);
            cluster.run(Duration.ofSeconds(60));
            cluster.nodes().get(1).replica.add("one side");
            cluster.nodes().get(30).replica.add("other side");
            cluster.nodes().forEach(node -> node.side = 0);
            assertTrue(
                    cluster.runUntil(
                            () -> allHave(cluster, "one side") && allHave(cluster, "other side"),
                            Duration.ofSeconds(60)),
                    side + " of 60 apart");
        }
    }

    @Test
    @Tag("long")
    void clusterThatShrinks_becomesAMeshAgain() {
        var cluster = settled(1, 36);
        assertTrue(
                nodes(cluster).stream().allMatch(node -> node.engine.members().isLargeCluster()));
        for (int i = 0; i < 20; i++) {
            var leaver = cluster.nodes().get(15 + i);
            leaver.step(engine -> engine.leaveForGood(cluster.now));
            cluster.run(Duration.ofSeconds(1));
            leaver.crash();
        }
        assertTrue(cluster.runUntil(
                () -> nodes(cluster).stream()
                        .allMatch(node -> node.engine.roster().size() == 15),
                Duration.ofSeconds(30)));
    }

    @Test
    @Tag("long")
    void nodesThatKeepFewerLinksThanOthers_areLeftAlone() {
        for (long seed = 0; seed < Scale.of(1); seed++) {
            SimulatedCluster<FakeReplica> cluster = new SimulatedCluster<>(seed, FakeReplica::new);
            for (int port = 1; port <= 25; port++) {
                cluster.limits = NodeLimits.standard().withMembers(1000, port % 2 == 0 ? 16 : 32);
                cluster.add(port, 1);
            }
            cluster.run(Duration.ofSeconds(60));
            String story = "seed " + seed;
            assertTrue(allCount(cluster, 24), story);
            long dials = cluster.dials;
            long pushes = cluster.pushes;
            for (int i = 0; i < 60; i++) {
                String word = "w" + i;
                nodes(cluster).get(i % 25).replica.add(word);
                assertTrue(cluster.runUntil(() -> allHave(cluster, word), Duration.ofSeconds(2)), story);
                cluster.run(Duration.ofSeconds(1));
            }
            double each = (cluster.pushes - pushes) / 60.0;
            assertTrue(each < 3 * 24, () -> story + ": " + each + " pushes for 24 receivers");
            assertTrue(cluster.dials - dials < 25 * 6, () -> story + ": " + (cluster.dials - dials) + " dials");
        }
    }
}
