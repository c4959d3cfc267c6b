// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What confirmed writes cost in clusters whose nodes all write, on virtual time. */
@Tag("slow")
final class ConfirmCostTest {
    private final SimulatedCluster<Participant.Real> cluster = new SimulatedCluster<>(
            1,
            port -> new Participant.Real(Replica.builder("pod")
                    .parts()
                    .id(ReplicaId.of(port))
                    .random(new Random(port))
                    .open()));

    private void start(int size) {
        for (int port = 1; port <= size; port++) {
            cluster.add(port, 1).replica.replica().counter("visits").increment();
            cluster.run(Duration.ofMillis(50));
        }
        cluster.run(Duration.ofSeconds(10));
    }

    private void write(SimulatedNode<Participant.Real> node, int peers) {
        node.replica.replica().counter("visits").increment();
        if (peers > 0) {
            AtomicInteger reached = new AtomicInteger();
            node.step(engine -> engine.receipts()
                    .await(new PeerWaits.Request(false, peers, Long.MAX_VALUE, reached::set), cluster.now));
            assertTrue(cluster.runUntil(() -> reached.get() == peers, Duration.ofSeconds(20)));
        }
    }

    private long bytesOfOneWriteAtEachNode(int peers) {
        long before = cluster.nodes().stream().mapToLong(node -> node.bytesOut).sum();
        for (var node : cluster.nodes()) {
            write(node, peers);
            cluster.run(Duration.ofMillis(50));
        }
        return cluster.nodes().stream().mapToLong(node -> node.bytesOut).sum() - before;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20})
    void confirmedWrite_costsLessThanThreePlainOnes(int size) {
        start(size);
        bytesOfOneWriteAtEachNode(1); // the first receipt of each link is whole
        long confirmed = bytesOfOneWriteAtEachNode(1);
        long plain = bytesOfOneWriteAtEachNode(0);
        assertTrue(confirmed < 3 * plain, confirmed + " against " + plain);
    }

    @Test
    void nodeOfALargeCluster_keepsTheLinksThatItsCallsNeed_forAMinute() {
        cluster.limits = cluster.limits.withMembers(1000, 12);
        start(24);
        var writer = cluster.nodes().get(10);
        write(writer, 18);
        cluster.run(Duration.ofSeconds(30));
        assertTrue(writer.engine.roster().size() >= 18);
        cluster.run(Duration.ofSeconds(90));
        assertTrue(writer.engine.roster().size() < 18);
    }
}
