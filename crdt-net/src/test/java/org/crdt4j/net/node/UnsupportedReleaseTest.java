// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkCapability;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;

/** A node before 1.0.0 is refused with the remedy, and may return at once after its upgrade. */
final class UnsupportedReleaseTest extends LiveNodes {
    private static final String REMEDY = "Upgrade all nodes to 1.4.0 first";

    @Override
    Transport newTransport() {
        return new InMemoryNetwork(new Random(1)).transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    @Test
    void greetingWithoutTheMark_isRefused() throws Exception {
        try (CapturedLog log = new CapturedLog();
                Replica replica = Replica.builder("node").open();
                GossipNode node = start(builder(Participant.of(replica)));
                RawPeer old = RawPeer.dial(transport(), node.address())) {
            old.send(new LinkMessage.Hello(Frame.VERSION, new Identity("crdt4j", ReplicaId.of(66), "old", 5), 1));
            assertEquals(RejectReason.WRONG_VERSION, old.awaitEnd());
            assertEquals(1, log.with(REMEDY).size(), log::toString);
        }
    }

    @Test
    void peerThatLacksACapabilityOfTheFirstStableRelease_isRefused_andNotQuarantined() throws Exception {
        try (CapturedLog log = new CapturedLog();
                Replica replica = Replica.builder("node").open();
                GossipNode node = start(builder(Participant.of(replica)))) {
            try (RawPeer old = RawPeer.greeted(transport(), node.address(), 66)) {
                old.send(new LinkMessage.Capabilities(Map.of(LinkCapability.FAREWELLS, new byte[0])));
                assertEquals(RejectReason.WRONG_VERSION, old.awaitEnd());
            }
            assertEquals(1, log.with(REMEDY).size(), log::toString);
            try (RawPeer upgraded = RawPeer.greeted(transport(), node.address(), 66)) {
                assertTrue(upgraded.await(LinkMessage.Capabilities.class)
                        .parameters()
                        .containsKey(LinkCapability.KEEPS_LINK));
            }
        }
    }
}
