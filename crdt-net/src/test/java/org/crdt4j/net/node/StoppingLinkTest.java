// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.LinkCapability;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.ReceiptPacker;
import org.crdt4j.net.message.StatusFormat;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.TcpTransport;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is stopping says so on each new link, and its peer then gives it no identity. */
final class StoppingLinkTest extends LiveNodes {
    private final Replica replica = Replica.builder("node").open();

    @Override
    Transport newTransport() {
        return TcpTransport.loopback();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    /* Connects as a node of this release that has no storage. */
    private RawPeer link(GossipNode node, long id, boolean isStopping) throws Exception {
        Map<LinkCapability, byte[]> capabilities = new EnumMap<>(LinkCapability.class);
        capabilities.put(LinkCapability.KEEPS_LINK, new byte[0]);
        capabilities.put(
                LinkCapability.STATUS, new StatusFormat.Announced(LinkMessage.Status.Stage.WAITING, true).toBytes());
        if (isStopping) {
            capabilities.put(LinkCapability.STOPPING, new byte[0]);
        }
        RawPeer peer = RawPeer.dial(transport(), node.address());
        peer.send(new LinkMessage.Hello(Frame.VERSION, RawPeer.identity(id), 1));
        peer.await(LinkMessage.HelloAck.class);
        peer.send(new LinkMessage.Capabilities(capabilities));
        return peer;
    }

    private static boolean hearsOfAStop(RawPeer peer) throws Exception {
        return peer.await(LinkMessage.Capabilities.class).parameters().containsKey(LinkCapability.STOPPING);
    }

    private static void sayFarewell(RawPeer peer) throws Exception {
        peer.send(new LinkMessage.Bye());
        peer.finish();
        peer.awaitEnd();
    }

    @Test
    void nodeThatWaitsForAReceipt_tellsANewPeerThatItIsStopping() throws Exception {
        replica.counter("sold").increment();
        GossipNode node = start(builder(Participant.of(replica)));
        Thread closing = new Thread(node::close);
        try (RawPeer early = link(node, 66, false)) {
            assertFalse(hearsOfAStop(early));
            closing.start();
            ReceiptPacker receipts = new ReceiptPacker();
            LinkMessage.Receipt receipt;
            do {
                receipt = receipts.unpack(early.await(LinkMessage.PackedReceipt.class));
            } while (receipt.distance() == 0);

            try (RawPeer late = link(node, 67, false)) {
                assertTrue(hearsOfAStop(late));
                sayFarewell(late);
            }
            sayFarewell(early);
        }
        closing.join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unusedIdentity_goesToANewPeer_unlessThatIsStopping(boolean isStopping) throws Exception {
        replica.counter("sold").increment();
        Replica job = Replica.builder("job").open();
        job.counter("sold").increment();
        job.parts().succession().handOver(replica.id());
        job.deltasSince(replica.version()).forEach(replica::receive);
        CompletableFuture<Boolean> keepsTheIdentity = new CompletableFuture<>();
        GossipNode node = start(builder(Participant.of(replica)).listener(new NodeListener() {
            @Override
            public void unlinked(ReplicaId peer, String name) { // the same thread has made any offer before
                keepsTheIdentity.complete(replica.parts().succession().needsHeir(false));
            }
        }));

        try (RawPeer peer = link(node, 66, isStopping)) {
            sayFarewell(peer);
        }

        assertEquals(isStopping, keepsTheIdentity.join());
    }
}
