// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Processes without a disk come and go, and the version stays as short as the cluster is small. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SuccessionsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int RESTARTS = 12;

    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();

    private GossipNode start(String name, String... seeds) {
        return LiveNodes.patient(Replica.builder(name).open())
                .transport(transport)
                .seeds(seeds)
                .interval(Duration.ofMillis(20), Duration.ofMillis(100))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(50))
                .start();
    }

    /* The identity is available, so it is handed over eventually, unless that has happened already. */
    private static void awaitIdentity(GossipNode node, ReplicaId left) throws InterruptedException {
        do {
            assertTrue(node.awaitCatchUp(TIMEOUT));
        } while (!node.replica().id().equals(left));
    }

    @Test
    void processesThatRestart_takeOverTheIdentitiesOfThoseThatHaveLeft() throws Exception {
        try (GossipNode first = start("first")) {
            String seed = first.address().toString();
            first.replica().counter("sold").increment();
            GossipNode second = start("second", seed);
            GossipNode third = start("third", seed);
            for (GossipNode node : new GossipNode[] {second, third}) {
                assertTrue(node.awaitCatchUp(TIMEOUT));
                node.replica().counter("sold").increment();
            }
            for (int restart = 0; restart < RESTARTS; restart++) {
                assertTrue(third.awaitPeers(2, TIMEOUT));
                assertTrue(third.replica().await(second.replica().version(), TIMEOUT));
                ReplicaId left = second.replica().id();
                second.leave();
                assertTrue(first.replica().await(second.replica().version(), TIMEOUT));
                assertTrue(third.replica().await(second.replica().version(), TIMEOUT));
                second.replica().close();
                second = third;
                third = start("pod", seed);
                awaitIdentity(third, left);
                third.replica().counter("sold").increment();
            }
            assertTrue(first.replica().await(third.replica().version(), TIMEOUT));
            assertEquals(RESTARTS + 3, first.replica().counter("sold").value());
            assertEquals(
                    3,
                    first.replica().version().size(),
                    () -> "" + first.replica().version());
            second.leave();
            third.leave();
        }
    }
}
