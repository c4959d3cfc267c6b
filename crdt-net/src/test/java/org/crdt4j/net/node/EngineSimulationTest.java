// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.crdt4j.house.Scale;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.Reaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocols of a node on virtual time. A failure names the seed, which reproduces the run. */
@Tag("simulation")
final class EngineSimulationTest {

    private static SimulatedCluster<FakeReplica> cluster(long seed) {
        return new SimulatedCluster<>(seed, FakeReplica::new);
    }

    @Test
    void sameSeed_tellsTheSameStory() {
        assertEquals(story(7), story(7));
        assertNotEquals(story(7), story(8));
    }

    private static long story(long seed) {
        var cluster = cluster(seed);
        cluster.faults = cluster.faults.withLoss(0.1);
        var a = cluster.add(1, 2);
        cluster.add(2, 1, 3);
        cluster.add(3, 1);
        a.replica.add("x");
        cluster.run(Duration.ofSeconds(20));
        return cluster.traceHash();
    }

    @Test
    void nodesThatDialEachOther_endUpWithOneLinkEach() {
        for (long seed : Scale.seeds(4, 40)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(4);
            assertTrue(cluster.runUntil(() -> allLinked(nodes), Duration.ofSeconds(5)), "seed " + seed);
            cluster.run(Duration.ofMillis(200));
            for (var node : nodes) {
                assertEquals(3, node.engine.connections(), "the losers are gone, seed " + seed);
            }
            // Each pair tried at most two connections, and each end counts the one that was closed.
            assertTrue(rejects(nodes, RejectReason.DUPLICATE_LINK) <= 12, "seed " + seed);
            long refused = rejects(nodes, RejectReason.DUPLICATE_LINK);
            cluster.run(Duration.ofSeconds(60));
            assertEquals(refused, rejects(nodes, RejectReason.DUPLICATE_LINK), "seed " + seed);
        }
    }

    @Test
    void steadyChanges_wakeATimerOnlyForAnEarlierDeadline() {
        var cluster = cluster(1);
        var nodes = cluster.mesh(4);
        cluster.run(Duration.ofSeconds(20));
        nodes.forEach(node -> node.needlessWakeUps = 0);
        for (int change = 0; change < 100; change++) {
            nodes.get(change % 4).replica.add("x" + change);
            cluster.run(Duration.ofMillis(100));
        }
        for (var node : nodes) {
            assertEquals(0, node.needlessWakeUps, "seed 1");
        }
    }

    @Test
    void everyNodeWithItselfAmongTheSeeds_dialsItselfOnce() {
        var cluster = cluster(1);
        var node = cluster.add(1, 1);
        cluster.run(Duration.ofMinutes(2));
        assertEquals(1, rejects(List.of(node), RejectReason.SELF));
        assertEquals(0, node.engine.connections());
    }

    @Test
    void nodeThatStoodStill_blamesNobody() {
        var cluster = cluster(1);
        var nodes = cluster.mesh(3);
        assertTrue(cluster.runUntil(() -> allLinked(nodes), Duration.ofSeconds(5)));
        var sleeper = nodes.get(0);
        cluster.now += Duration.ofSeconds(30).toNanos();
        sleeper.step(engine -> engine.tick(cluster.now));
        assertEquals(2, sleeper.engine.roster().size());
        assertEquals(0, rejects(nodes, RejectReason.SILENT));
    }

    @Test
    void nodeThatStoodStillWhileItWrote_blamesNobody() {
        var cluster = cluster(1);
        var nodes = cluster.mesh(3);
        assertTrue(cluster.runUntil(() -> allLinked(nodes), Duration.ofSeconds(5)));
        var sleeper = nodes.get(0);
        sleeper.engine.roster().links().forEach(link -> link.writingSince = cluster.now);
        cluster.now += Duration.ofSeconds(30).toNanos();
        sleeper.step(engine -> engine.tick(cluster.now));
        assertEquals(2, sleeper.engine.roster().size());
        assertEquals(0, rejects(nodes, RejectReason.STALLED));
    }

    @Test
    void silentPeer_isGivenUpInTimeThoughManyOthersAreBeyondReach() {
        var cluster = cluster(1);
        cluster.dialing = Duration.ofSeconds(3);
        var nodes = new ArrayList<SimulatedNode<FakeReplica>>();
        for (int port = 1; port <= 16; port++) {
            nodes.add(cluster.add(port, 1));
        }
        assertTrue(cluster.runUntil(() -> allLinked(nodes), Duration.ofSeconds(20)));
        var observer = nodes.get(0);
        for (var gone : nodes.subList(2, 16)) {
            List.copyOf(gone.ends.values()).forEach(gone::close);
            gone.crash();
        }
        nodes.get(1).crash();
        assertTrue(cluster.runUntil(() -> observer.engine.roster().size() == 0, Duration.ofSeconds(11)));
    }

    @Test
    void push_travelsThroughAChain() {
        var cluster = cluster(1);
        var nodes = cluster.chain(6);
        assertTrue(cluster.runUntil(() -> nodes.get(5).engine.roster().size() == 1, Duration.ofSeconds(5)));
        cluster.run(Duration.ofSeconds(30));
        nodes.get(0).replica.add("x");
        assertTrue(
                cluster.runUntil(() -> nodes.get(5).replica.words().contains("x"), Duration.ofMillis(100)),
                "five hops of at most 20 ms");
    }

    @Test
    void pushWhoseLinkEndsWhileTheReplicaTakesIt_travelsOn() {
        var cluster = cluster(1);
        var nodes = cluster.chain(3);
        cluster.run(Duration.ofMinutes(2));
        var middle = nodes.get(1);
        Link link = Objects.requireNonNull(
                middle.engine.roster().link(nodes.get(0).replica.id()));
        byte[] push = "P x".getBytes(StandardCharsets.UTF_8);
        Reaction reaction = middle.replica.receive(push);
        middle.step(engine -> engine.refuse(link, RejectReason.SPARE, cluster.now));
        middle.step(engine -> engine.reacted(link, new Data(Data.Kind.PUSH, push), reaction, cluster.now));
        assertTrue(cluster.runUntil(() -> nodes.get(2).replica.words().contains("x"), Duration.ofMillis(100)));
    }

    @Test
    void changeInAMesh_isPushedOnceToEach() {
        var cluster = cluster(2);
        var nodes = cluster.mesh(8);
        cluster.run(Duration.ofSeconds(30));
        for (int i = 0; i < 8; i++) {
            nodes.get(i).replica.add("w" + i);
            cluster.run(Duration.ofMillis(100));
        }
        assertTrue(allHave(nodes, 8));
        assertEquals(8 * 7, cluster.pushes);
    }

    @Test
    void changeThatAOneWayCutKeepsFromOne_takesAMomentLonger() {
        for (long seed : Scale.seeds(1, 10)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(5);
            cluster.run(Duration.ofSeconds(30));
            cluster.cutOrHeal(nodes.get(0), nodes.get(1));
            nodes.get(0).replica.add("x");
            assertTrue(cluster.runUntil(() -> allHave(nodes, 1), Duration.ofMillis(400)), "seed " + seed);
        }
    }

    @Test
    void changeOfANodeThatDiesWhileItPushes_isEverywhereAtOnce() {
        for (long seed : Scale.seeds(1, 10)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(5);
            cluster.run(Duration.ofSeconds(30));
            // All but one receive it; then the process is killed, and its sockets close.
            cluster.cutOrHeal(nodes.get(0), nodes.get(1));
            nodes.get(0).replica.add("x");
            cluster.run(Duration.ofMillis(25));
            cluster.cutOrHeal(nodes.get(0), nodes.get(1));
            List.copyOf(nodes.get(0).ends.values()).forEach(nodes.get(0)::close);
            nodes.get(0).crash();
            var others = nodes.subList(1, 5);
            assertTrue(cluster.runUntil(() -> allHave(others, 1), Duration.ofMillis(200)), "seed " + seed);
        }
    }

    @Test
    void largeChange_goesToEachNodeOnce() {
        for (long seed : Scale.seeds(1, 10)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(6);
            assertTrue(cluster.runUntil(() -> allLinked(nodes), Duration.ofSeconds(5)), "seed " + seed);
            cluster.run(Duration.ofSeconds(2));
            long pushes = cluster.pushes;
            String large = "x".repeat(50_000);
            nodes.get(0).replica.add(large);
            assertTrue(
                    cluster.runUntil(
                            () -> nodes.stream()
                                    .allMatch(node -> node.replica.words().contains(large)),
                            Duration.ofMillis(200)),
                    "seed " + seed);
            cluster.run(Duration.ofSeconds(2));
            assertEquals(5, cluster.pushes - pushes, "seed " + seed);
        }
    }

    @Test
    void newcomer_catchesUpBeforeTheNextRound() {
        for (long seed : Scale.seeds(1, 10)) {
            var cluster = cluster(seed);
            var old = cluster.add(1);
            old.replica.add("x");
            cluster.run(Duration.ofMinutes(5));
            var dialing = cluster.add(2, 1);
            assertTrue(
                    cluster.runUntil(() -> dialing.replica.words().contains("x"), Duration.ofMillis(120)),
                    "six ways of at most 20 ms, seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3})
    void everyUpdate_getsEverywhereInTheEnd(double loss) {
        for (long seed : Scale.seeds(2, 20)) {
            var cluster = cluster(seed);
            cluster.faults = cluster.faults.withLoss(loss);
            SplittableRandom choice = new SplittableRandom(seed);
            var nodes = choice.nextBoolean() ? cluster.mesh(4) : cluster.chain(4);
            for (int i = 0; i < 30; i++) {
                nodes.get(choice.nextInt(nodes.size())).replica.add("w" + i);
                cluster.run(Duration.ofMillis(choice.nextInt(500)));
            }
            assertTrue(cluster.runUntil(() -> allHave(nodes, 30), Duration.ofMinutes(3)), "seed " + seed);
        }
    }

    @Test
    void changeThatWasNeverPushed_isFoundByComparing() {
        for (long seed : Scale.seeds(2, 20)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(5);
            cluster.run(Duration.ofSeconds(60));
            nodes.get(3).replica.addSilently("x");
            assertTrue(cluster.runUntil(() -> allHave(nodes, 1), Duration.ofSeconds(40)), "seed " + seed);
        }
    }

    @Test
    void sidesOfAPartition_meetSoonAfterItHeals() {
        for (long seed : Scale.seeds(2, 20)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(4);
            cluster.run(Duration.ofSeconds(3));
            nodes.get(0).side = 1;
            nodes.get(1).side = 1;
            nodes.forEach(node -> node.replica.add("from-" + node.address.port()));
            cluster.run(Duration.ofSeconds(30));
            assertEquals(1, nodes.get(0).engine.roster().size(), "the silence is noticed, seed " + seed);
            assertEquals(2, nodes.get(0).replica.words().size(), "seed " + seed);
            nodes.forEach(node -> node.side = 0);
            assertTrue(cluster.runUntil(() -> allHave(nodes, 4), Duration.ofMillis(1500)), "seed " + seed);
        }
    }

    @Test
    void crashedNode_isMissedAndFoundAgain() {
        var cluster = cluster(3);
        var nodes = cluster.mesh(3);
        assertTrue(cluster.runUntil(() -> allLinked(nodes), Duration.ofSeconds(5)));
        nodes.get(2).crash();
        assertTrue(
                cluster.runUntil(() -> nodes.get(0).engine.roster().size() == 1, Duration.ofSeconds(11)),
                "the silence is noticed");
        nodes.get(0).replica.add("meanwhile");
        var reborn = cluster.add(3, 1, 2);
        assertTrue(cluster.runUntil(() -> reborn.replica.words().contains("meanwhile"), Duration.ofSeconds(2)));
    }

    @Test
    void idleCluster_saysLittle() {
        var cluster = cluster(5);
        var nodes = cluster.mesh(3);
        nodes.get(0).replica.add("x");
        cluster.run(Duration.ofMinutes(2));
        long before = cluster.frames;
        cluster.run(Duration.ofMinutes(10));
        long each = (cluster.frames - before) / 3;
        // Per second two probes of its own and two by others, with a ping or a pong each; every ten seconds two
        // digests, and a comparison
        // of members.
        assertTrue(each < 10 * 60 * (4 + 3 / 10.0 + 0.2), () -> each + " frames a node");
    }

    private static long rejects(List<SimulatedNode<FakeReplica>> nodes, RejectReason reason) {
        return nodes.stream()
                .mapToLong(node -> node.engine.stats().rejects(reason))
                .sum();
    }

    private static boolean allLinked(List<SimulatedNode<FakeReplica>> nodes) {
        return nodes.stream().allMatch(node -> node.engine.roster().size() == nodes.size() - 1);
    }

    private static boolean allHave(List<SimulatedNode<FakeReplica>> nodes, int words) {
        return nodes.stream().allMatch(node -> node.replica.words().size() == words);
    }
}
