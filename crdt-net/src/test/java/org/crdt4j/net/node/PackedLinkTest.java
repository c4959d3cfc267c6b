// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.PushPacker;
import org.crdt4j.net.message.PushUnpacker;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node packs pushes only for peers that have announced that they read them, and it reads those of any peer. */
final class PackedLinkTest extends LiveNodes {
    private static final ReplicaId PEER = RawPeer.identity(66).replica();

    private final Replica replica = Replica.builder("node").open();
    private final List<byte[]> made = new CopyOnWriteArrayList<>();
    private GossipNode node;
    private RawPeer peer;

    @Override
    Transport newTransport() {
        return new InMemoryNetwork(new Random(1)).transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    @BeforeEach
    void link() throws Exception {
        node = start(builder(Participant.of(replica)));
        peer = RawPeer.greeted(transport(), node.address(), 66);
    }

    @AfterEach
    void close() throws Exception {
        peer.close();
        node.close();
        replica.close();
    }

    private LinkMessage nextWithPushes() throws Exception {
        while (true) {
            LinkMessage message = peer.receive();
            if (message instanceof LinkMessage.Pushes
                    || (message instanceof Data data && data.kind() == Data.Kind.PUSH)) {
                return message;
            }
        }
    }

    private byte[] packedIncrements(int count) {
        PushPacker packer = new PushPacker(PEER);
        try (Replica other = Replica.builder("other").parts().id(PEER).open()) {
            other.onPush(packer::add);
            for (int i = 0; i < count; i++) {
                other.counter("sold").increment();
            }
        }
        return packer.take().body();
    }

    @Test
    void pushes_arePacked() throws Exception {
        replica.counter("sold").increment();
        assertInstanceOf(LinkMessage.Pushes.class, nextWithPushes());
    }

    @Test
    void burstOfPackedAndLargePushes_arrivesWholeAndInOrder() throws Exception {
        replica.onPush(made::add);
        for (int i = 0; i < 1000; i++) {
            replica.set("tags").add(i % 400 == 300 ? "x".repeat(5000) + i : i);
        }
        List<Data> received = new ArrayList<>();
        while (received.size() < 1000) {
            LinkMessage message = nextWithPushes();
            received.addAll(
                    message instanceof LinkMessage.Pushes packed
                            ? PushUnpacker.unpack(packed, replica.id())
                            : List.of((Data) message));
        }
        assertEquals(
                made.stream().map(HexFormat.of()::formatHex).toList(),
                received.stream().map(Data::body).map(HexFormat.of()::formatHex).toList());
    }

    @Test
    void twoNodes_packTheirPushes() throws Exception {
        try (Replica other = Replica.builder("other").open()) {
            peer.close();
            GossipNode second = start(builder(Participant.of(other)).interval(TIMEOUT), node);
            assertTrue(second.awaitCatchUp(TIMEOUT));
            other.onPush(made::add);
            long before = second.stats().bytesOut();
            for (int i = 0; i < 1000; i++) {
                other.counter("sold").increment();
            }
            assertTrue(replica.await(other.version(), TIMEOUT));
            long sent = second.stats().bytesOut() - before;
            assertTrue(sent < made.stream().mapToInt(push -> push.length).sum(), () -> sent + " bytes");
            second.close();
        }
    }

    @Test
    void malformedFrame_endsTheLinkAndOnlyEarlierFramesAreApplied() throws Exception {
        peer.send(new LinkMessage.Pushes(packedIncrements(2)));
        byte[] five = packedIncrements(5);
        peer.send(new LinkMessage.Pushes(Arrays.copyOf(five, five.length - 1)));
        assertEquals(RejectReason.MALFORMED, peer.awaitEnd());
        assertEquals(2, replica.counter("sold").value());
    }

    @Test
    void packedPushesBeforeTheGreeting_areRefused() throws Exception {
        try (RawPeer stranger = RawPeer.dial(transport(), node.address())) {
            stranger.send(new LinkMessage.Pushes(packedIncrements(1)));
            assertEquals(RejectReason.UNEXPECTED, stranger.awaitEnd());
        }
        assertFalse(replica.names().contains("sold"));
    }
}
