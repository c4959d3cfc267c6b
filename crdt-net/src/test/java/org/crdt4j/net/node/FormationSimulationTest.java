// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.node.SimulatedCluster.Balancer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a cluster forms and stays whole, and what its nodes log if it does not, on virtual time. A failure names the seed. */
@Tag("slow")
@Tag("simulation")
final class FormationSimulationTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SimulatedCluster<FakeReplica> cluster = new SimulatedCluster<>(0, FakeReplica::new);
    private final List<SimulatedNode<FakeReplica>> running = new ArrayList<>();
    private String story = "seed 0";

    private void begin(long seed, Balancer balancer) {
        cluster = new SimulatedCluster<>(seed, FakeReplica::new);
        cluster.balancer = balancer;
        running.clear();
        story = "seed " + seed;
    }

    /** Starts a node, and waits for its first link unless it is alone. */
    private SimulatedNode<FakeReplica> start(int... seeds) {
        SimulatedNode<FakeReplica> node = cluster.add(cluster.nodes().size() + 1, seeds);
        running.add(node);
        assertTrue(cluster.runUntil(() -> running.size() == 1 || hasPeer(node), MINUTE), story);
        return node;
    }

    private static boolean hasPeer(SimulatedNode<FakeReplica> node) {
        return node.engine.roster().size() > 0;
    }

    private void startAtTheFirst(int count) {
        start();
        IntStream.range(1, count).forEach(index -> start(1));
    }

    /** Starts a node, and lets the oldest one leave. */
    private void replaceOldest() {
        start(running.get(running.size() - 1).address.port());
        cluster.run(Duration.ofMillis(100 + cluster.random.nextInt(2000)));
        running.remove(0).sayFarewell(true);
        cluster.run(Duration.ofMillis(cluster.random.nextInt(2000)));
    }

    private boolean isMesh() {
        return running.stream().allMatch(node -> node.engine.roster().size() == running.size() - 1);
    }

    private void assertChangeReachesAll(Duration time) {
        String word = "at " + cluster.now;
        running.get(0).replica.add(word);
        assertTrue(
                cluster.runUntil(
                        () -> running.stream()
                                .allMatch(node -> node.replica.words().contains(word)),
                        time),
                story);
    }

    private List<String> warnings() {
        return cluster.nodes().stream().flatMap(node -> node.warnings.stream()).toList();
    }

    private static Link link(SimulatedNode<FakeReplica> from, SimulatedNode<FakeReplica> to) {
        return from.engine.roster().link(to.replica.id());
    }

    private static boolean lists(
            SimulatedNode<FakeReplica> node, SimulatedNode<FakeReplica> member, MemberState state) {
        return node.engine.members().all().stream()
                .anyMatch(status -> status.id().equals(member.replica.id()) && status.state() == state);
    }

    // --- load balancers

    @Test
    void onlySeed_isDialedAboutTwiceAMinute_andKeepsItsLink() {
        startAtTheFirst(2);
        Link first = link(running.get(1), running.get(0));
        long dials = dialsInTenMinutes();
        assertTrue(dials >= 15 && dials <= 25, () -> dials + " dials");
        assertSame(first, link(running.get(1), running.get(0)));
        assertEquals(List.of(), warnings());
    }

    private long dialsInTenMinutes() {
        cluster.run(MINUTE);
        long before = cluster.dials;
        cluster.run(Duration.ofMinutes(10));
        return cluster.dials - before;
    }

    @ParameterizedTest
    @EnumSource(names = {"ADVERTISED", "HIDES_SOURCE"})
    void rollingUpdateBehindABalancer_endsWithAllLinks(Balancer balancer) {
        for (long seed : Scale.seeds(5, 50)) {
            begin(seed, balancer);
            int size = 3 + (int) (seed % 4);
            startAtTheFirst(size);
            IntStream.range(0, size).forEach(index -> replaceOldest());
            assertChangeReachesAll(Duration.ofSeconds(30));
            assertTrue(cluster.runUntil(this::isMesh, MINUTE), story);
        }
    }

    @Test
    void largeClusterBehindABalancer_staysWholeWhenItsOldestNodesLeave() {
        for (long seed : Scale.seeds(3)) {
            begin(seed, Balancer.HIDES_SOURCE);
            cluster.limits = cluster.limits.withMembers(1000, 8);
            startAtTheFirst(16);
            IntStream.range(0, 8).forEach(index -> replaceOldest());
            assertChangeReachesAll(MINUTE);
        }
    }

    @Test
    void partitionBehindABalancer_heals() {
        for (long seed : Scale.seeds(1, 10)) {
            begin(seed, Balancer.HIDES_SOURCE);
            startAtTheFirst(6);
            assertTrue(cluster.runUntil(this::isMesh, MINUTE), story);
            running.subList(0, 3).forEach(node -> node.side = 1);
            cluster.run(MINUTE);
            cluster.heal();
            assertTrue(cluster.runUntil(this::isMesh, Duration.ofMinutes(3)), story);
        }
    }

    @Test
    void memberThatEndsWithItsOnlyPeerBehindABalancer_isFoundDead() {
        for (long seed : Scale.seeds(1, 10)) {
            begin(seed, Balancer.HIDES_SOURCE);
            startAtTheFirst(5);
            cluster.run(Duration.ofSeconds(1));
            running.subList(1, 5).forEach(SimulatedNode::crash);
            cluster.run(MINUTE);
            assertEquals(List.of(), running.get(0).engine.members().present(), story);
        }
    }

    // --- links

    @Test
    void dialsThroughABalancer_replaceNoLink() {
        for (long seed : Scale.seeds(1, 10)) {
            begin(seed, Balancer.HIDES_SOURCE);
            startAtTheFirst(4);
            assertTrue(cluster.runUntil(this::isMesh, MINUTE), story);
            cluster.run(Duration.ofSeconds(1));
            List<Link> before = running.stream()
                    .flatMap(node -> node.engine.roster().links().stream())
                    .toList();
            long dials = cluster.dials;
            start();
            cluster.run(Duration.ofMinutes(2));
            assertTrue(isMesh() && cluster.dials - dials > 4, story);
            assertTrue(before.stream().allMatch(link -> link.phase == Link.Phase.OPEN), story);
        }
    }

    @Test
    void linkThatOnlyTheDialerHasLost_isReplacedAtOnce() {
        startAtTheFirst(2);
        cluster.run(Duration.ofSeconds(20));
        SimulatedNode<FakeReplica> seed = running.get(0);
        SimulatedNode<FakeReplica> dialer = running.get(1);
        Link stale = link(seed, dialer);
        dialer.side = 1;
        dialer.close(dialer.ends.get(link(dialer, seed)));
        dialer.side = 0;
        assertSame(stale, link(seed, dialer));
        assertTrue(cluster.runUntil(() -> link(dialer, seed) != null, Duration.ofMillis(200)));
        assertNotSame(stale, link(seed, dialer));
    }

    @Test
    void memberThatReturns_isDialedAtOnce() {
        for (long seed : Scale.seeds(2, 20)) {
            begin(seed, Balancer.NONE);
            startAtTheFirst(3);
            assertTrue(cluster.runUntil(this::isMesh, MINUTE), story);
            running.get(2).side = 1;
            cluster.run(Duration.ofSeconds(90));
            cluster.heal();
            assertTrue(cluster.runUntil(() -> lists(running.get(1), running.get(2), MemberState.ALIVE), MINUTE), story);
            assertTrue(cluster.runUntil(this::isMesh, Duration.ofMillis(300)), story);
        }
    }

    @Test
    void seedThatRestartsWithANewIdentity_isNotTakenForABalancer() {
        List<Integer> identities = new ArrayList<>(List.of(1, 2, 3, 4));
        cluster = new SimulatedCluster<>(0, port -> new FakeReplica(identities.removeFirst()));
        running.addAll(cluster.mesh(3));
        cluster.run(Duration.ofSeconds(10));
        running.get(0).crash();
        running.set(0, cluster.add(1));
        cluster.run(MINUTE);
        assertTrue(isMesh());
        long dials = cluster.dials;
        cluster.run(Duration.ofMinutes(5));
        assertEquals(dials, cluster.dials);
    }

    // --- the log

    @ParameterizedTest
    @ValueSource(ints = {3, 36})
    @Tag("long")
    void healthyCluster_warnsOfNothing_whileNodesJoinAreReplacedCrashAndLeave(int size) {
        for (long seed : Scale.seeds(3)) {
            begin(seed, Balancer.NONE);
            startAtTheFirst(size);
            cluster.run(Duration.ofSeconds(30));
            assertEquals(size > 33, running.get(0).engine.members().isLargeCluster(), story);
            IntStream.range(0, 3).forEach(index -> replaceOldest());
            running.remove(0).crash();
            cluster.run(Duration.ofSeconds(30));
            // Between 26 and 33 nodes, the old ones keep few links, and a new one wants a link with each.
            while (running.size() > 28) {
                running.remove(0).sayFarewell(true);
            }
            start(running.get(running.size() - 1).address.port());
            cluster.run(Duration.ofSeconds(150));
            while (running.size() > 20) {
                running.remove(0).sayFarewell(true);
            }
            cluster.run(Duration.ofSeconds(150));
            assertEquals(List.of(), warnings(), story);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ADVERTISED", "HIDES_SOURCE"})
    void membersAtTheAddressOfABalancer_areWarnedOfOnce(Balancer balancer) {
        begin(0, balancer);
        startAtTheFirst(3);
        cluster.run(Duration.ofMinutes(5));
        for (SimulatedNode<FakeReplica> node : running) {
            assertEquals(
                    balancer == Balancer.HIDES_SOURCE ? 1 : 0,
                    node.warnings.stream()
                            .filter(line ->
                                    line.matches(".*at the one address .*: replica-., replica-.\\. .*advertise.*"))
                            .count(),
                    node.warnings::toString);
        }
    }

    @Test
    void processesThatAreKilledAndReplacedAtOneAddress_areNoWarning() {
        AtomicInteger identities = new AtomicInteger();
        cluster = new SimulatedCluster<>(0, port -> new FakeReplica(identities.incrementAndGet()));
        startAtTheFirst(3);
        for (int round = 0; round < 40; round++) {
            cluster.run(Duration.ofSeconds(3));
            running.get(2).crash();
            running.set(2, cluster.add(3, 1));
        }
        assertEquals(List.of(), warnings());
    }

    @Test
    void linksThatAreLeftOutOnPurpose_areNoWarning() {
        startAtTheFirst(3);
        assertTrue(cluster.runUntil(this::isMesh, MINUTE));
        for (int index = 1; index <= 2; index++) {
            String other = running.get(3 - index).replica.name();
            running.get(index).step(engine -> engine.cut(engine.roster().cut(other), cluster.now));
        }
        cluster.run(MINUTE);
        assertFalse(isMesh());
        assertEquals(List.of(), warnings());

        begin(0, Balancer.NONE);
        cluster.chain(4);
        cluster.run(MINUTE);
        assertEquals(List.of(), warnings());
    }

    @Test
    void membersThatCannotReachEachOther_areNamed_atGrowingIntervals() {
        start();
        start(1).privateNetwork = 1;
        SimulatedNode<FakeReplica> hidden = cluster.add(3, 1);
        hidden.privateNetwork = 2;
        cluster.run(Duration.ofSeconds(15));
        assertEquals(List.of(), warnings());
        cluster.run(Duration.ofSeconds(15));
        assertEquals(1, hidden.warnings.size());
        assertTrue(
                hidden.warnings.get(0).matches(".*replica-2 at node2:2 for 2\\d s.*advertise.*"), warnings()::toString);
        cluster.run(Duration.ofMinutes(10));
        assertEquals(4, hidden.warnings.size(), "after 20, 80, 160 and 320 s");
        assertEquals(List.of(), running.get(0).warnings);
    }

    @Test
    void firstStartBesideASilentSeed_namesThatSeedOnceAMinute() {
        SimulatedNode<FakeReplica> node = cluster.add(1, 1, 2);
        cluster.run(Duration.ofSeconds(9));
        assertEquals(List.of(), node.warnings);
        cluster.run(Duration.ofSeconds(70));
        assertEquals(2, node.warnings.size());
        assertTrue(
                node.warnings.get(0).matches("is not ready after 10 s, because it waits for node2:2\\. .*firewall.*"),
                node.warnings::toString);
    }
}
