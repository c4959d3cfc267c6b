// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Test;

/** A node with a lower limit for messages than its peer drops what is too large, and both stay members. */
final class UnequalMessageLimitsTest {

    @Test
    void messageAboveTheLimit_makesNoPeerDead() throws Exception {
        InMemoryNetwork network = new InMemoryNetwork(new Random(1));
        Replica small = Replica.builder("small").open();
        Replica large = Replica.builder("large").open();
        try (GossipNode receiver = LiveNodes.patient(small)
                        .transport(network.transport())
                        .limits(NodeLimits.standard().withMessageBytes(1_200_000))
                        .start();
                GossipNode sender = LiveNodes.patient(large)
                        .transport(network.transport())
                        .seeds(receiver.address().toString())
                        .start()) {
            assertTrue(sender.awaitPeers(1, LiveNodes.TIMEOUT));
            large.list("photos").addAll(List.of("x".repeat(900_000), "y".repeat(900_000)));
            Await.until("the refusal", () -> receiver.stats().rejects(RejectReason.TOO_LARGE) > 0);

            large.counter("visits").increment();
            small.counter("visits").increment();
            Await.until(
                    "both increments",
                    () -> small.counter("visits").value() == 2
                            && large.counter("visits").value() == 2);
            for (GossipNode node : List.of(receiver, sender)) {
                assertTrue(node.members().stream().allMatch(member -> member.state() == MemberState.ALIVE));
                assertEquals(0, node.stats().rejects(RejectReason.QUARANTINED));
            }
            large.list("photos").clear();
            Await.until("equal versions", () -> small.version().equals(large.version()));
        }
    }
}
