// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.SimulatedCluster.Balancer;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that start at the same moment, with a load balancer as their only seed, on virtual time. A failure names the seed. */
@Tag("slow")
@Tag("simulation")
final class JointStartSimulationTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void nodes_endAsOneCluster(boolean isRoundRobin, boolean areRestored) {
        for (long seed : Scale.seeds(5, 50)) {
            SimulatedCluster<Participant.Real> cluster = behindBalancer(seed, isRoundRobin);
            cluster.mesh(seed % 2 == 0 ? 4 : 2 + cluster.random.nextInt(7));
            assertOrdersSpread(cluster, areRestored, seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void pairsThatAreReady_join(boolean isRoundRobin, boolean areRestored) {
        for (long seed : Scale.seeds(1, 10)) {
            SimulatedCluster<Participant.Real> cluster = behindBalancer(seed, isRoundRobin);
            cluster.isPairing = true;
            cluster.mesh(4);
            assertOrdersSpread(cluster, areRestored, seed);
        }
    }

    @Test
    void newNodesThatFirstFormPairs_meetBeforeTheyAreReady() {
        for (long seed : Scale.seeds(1, 10)) {
            SimulatedCluster<Participant.Real> cluster = behindBalancer(seed, true);
            cluster.isPairing = true;
            cluster.mesh(4);
            assertTrue(cluster.runUntil(() -> allKnow(cluster, 2), LIMIT), "seed " + seed);
            cluster.isPairing = false;
            assertTrue(cluster.runUntil(() -> areReady(cluster), LIMIT), "seed " + seed);
            assertTrue(allKnow(cluster, 4), "seed " + seed);
        }
    }

    private static void assertOrdersSpread(SimulatedCluster<Participant.Real> cluster, boolean areRestored, long seed) {
        if (areRestored) {
            cluster.nodes().forEach(node -> node.engine.peers().readiness().restored());
        }
        assertTrue(cluster.runUntil(() -> areReady(cluster), LIMIT), "seed " + seed);
        cluster.isPairing = false;
        cluster.nodes().forEach(node -> node.replica.replica().counter("orders").increment());
        assertTrue(cluster.runUntil(() -> haveAllOrders(cluster), LIMIT), "seed " + seed);
    }

    private static boolean allKnow(SimulatedCluster<Participant.Real> cluster, int members) {
        return cluster.nodes().stream()
                .allMatch(node -> node.engine.members().all().size() == members);
    }

    private static SimulatedCluster<Participant.Real> behindBalancer(long seed, boolean isRoundRobin) {
        SimulatedCluster<Participant.Real> cluster = new SimulatedCluster<>(
                seed,
                port -> new Participant.Real(Replica.builder("pod" + port)
                        .parts()
                        .id(ReplicaId.of(port))
                        .time(() -> Instant.EPOCH)
                        .ticker(() -> 0)
                        .open()));
        cluster.balancer = Balancer.HIDES_SOURCE;
        cluster.isRoundRobin = isRoundRobin;
        return cluster;
    }

    private static boolean areReady(SimulatedCluster<Participant.Real> cluster) {
        return cluster.nodes().stream()
                .allMatch(node -> node.engine.peers().readiness().hasData());
    }

    private static boolean haveAllOrders(SimulatedCluster<Participant.Real> cluster) {
        return cluster.nodes().stream()
                .allMatch(node -> node.replica.replica().counter("orders").value()
                        == cluster.nodes().size());
    }
}
