// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links with little bandwidth, nodes that cannot be dialed, and many nodes that end at once; on virtual time. */
@Tag("slow")
final class RestrictedLinksTest {
    private static final int BYTES_PER_SECOND = 16_000;

    private static SimulatedCluster<Participant.Real> withReplicas(long seed) {
        return new SimulatedCluster<>(
                seed,
                port -> new Participant.Real(Replica.builder("node" + port)
                        .parts()
                        .id(ReplicaId.of(port))
                        .random(new Random(seed + port))
                        .open()));
    }

    private static void write(SimulatedNode<Participant.Real> node, int values, int bytes) {
        for (int index = 0; index < values; index++) {
            node.replica.replica().<String>register(node.address + "/" + index).assign("x".repeat(bytes));
        }
    }

    private static boolean has(SimulatedNode<Participant.Real> node, SimulatedNode<Participant.Real> writer) {
        return node.replica.replica().version().covers(writer.replica.replica().version());
    }

    private static void assertNoneWasGivenUp(SimulatedCluster<?> cluster, long seed) {
        for (var node : cluster.nodes()) {
            NodeStats stats = node.engine.stats();
            assertEquals(0, stats.rejects(RejectReason.SILENT) + stats.rejects(RejectReason.STALLED), "seed " + seed);
            assertEquals(0, node.engine.members().stats().deaths(), "seed " + seed);
        }
    }

    @Test
    @Tag("long")
    void longFirstTransfer_isFetchedOnce() {
        for (long seed = 0; seed < Scale.of(3); seed++) {
            var cluster = withReplicas(seed);
            var office = cluster.mesh(3).get(0);
            write(office, 600, 10_000);
            cluster.run(Duration.ofSeconds(20));
            long before = cluster.bytes;
            var ship = cluster.add(4, 1, 2, 3);
            ship.bytesPerSecond = BYTES_PER_SECOND;
            for (int second = 0; second < 450; second += 5) {
                cluster.nodes()
                        .get(second % 4)
                        .replica
                        .replica()
                        .counter("visits")
                        .increment();
                cluster.run(Duration.ofSeconds(5));
            }
            assertTrue(has(ship, office), "seed " + seed);
            assertNoneWasGivenUp(cluster, seed);
            assertTrue(cluster.bytes - before < 7_000_000, cluster.bytes - before + " bytes, seed " + seed);
        }
    }

    @Test
    void slowLinkThatIsFullInBothDirections_staysOpen() {
        var cluster = withReplicas(1);
        var office = cluster.add(1);
        var ship = cluster.add(2, 1);
        ship.bytesPerSecond = BYTES_PER_SECOND;
        write(office, 100, 10_000);
        write(ship, 100, 10_000);
        assertTrue(cluster.runUntil(() -> has(ship, office) && has(office, ship), Duration.ofMinutes(4)));
        write(office, 2_000, 200);
        assertTrue(cluster.runUntil(() -> has(ship, office), Duration.ofMinutes(4)));
        assertNoneWasGivenUp(cluster, 1);
    }

    @Test
    void peerThatCrashesDuringASlowTransfer_isFoundDead() {
        var cluster = withReplicas(1);
        var office = cluster.add(1);
        write(office, 100, 10_000);
        var ship = cluster.add(2, 1);
        ship.bytesPerSecond = BYTES_PER_SECOND;
        cluster.run(Duration.ofSeconds(20));
        ship.crash();
        assertTrue(cluster.runUntil(() -> office.engine.members().stats().deaths() == 1, Duration.ofSeconds(10)));
    }

    @Test
    @Tag("long")
    void nodesThatCanDialOnlyTheCentre_keepTheirLinks() {
        for (int together : Scale.isFull() ? new int[] {1, 4} : new int[] {4}) {
            var cluster = new SimulatedCluster<>(together, FakeReplica::new);
            cluster.dialing = Duration.ofSeconds(3);
            var centre = cluster.add(1);
            for (int shop = 0; shop < 40; shop++) {
                cluster.add(2 + shop, 1).privateNetwork = 1 + shop / together;
            }
            cluster.run(Duration.ofMinutes(2));
            assertEquals(0, centre.losses, "seed " + together);
            assertNoneWasGivenUp(cluster, together);
            cluster.nodes().get(7).replica.add("sold");
            cluster.run(Duration.ofSeconds(1));
            assertTrue(
                    cluster.nodes().stream()
                            .allMatch(node -> node.replica.words().contains("sold")),
                    "seed " + together);
        }
    }

    @Test
    void manyMembersThatEndInQuickSuccession_areFoundDeadTogether() {
        var cluster = new SimulatedCluster<>(1, FakeReplica::new);
        var stays = cluster.mesh(2).get(0);
        for (int port = 3; port < 103; port++) {
            var job = cluster.add(port, 1);
            cluster.run(Duration.ofMillis(100));
            List.copyOf(job.ends.values()).forEach(job::close);
            job.crash();
        }
        assertTrue(
                cluster.runUntil(() -> stays.engine.members().present().size() == 1, Duration.ofSeconds(15)),
                () -> stays.engine.members().present().size() + " are present, seed 1");
    }
}
