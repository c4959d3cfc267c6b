// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How a live node handles faulty and malicious peers: it counts and disconnects them, and continues to serve honest peers. */
abstract class HostilePeerContract extends LiveNodes {
    private static final NodeTimers STALLED_SOON = PATIENT.withWrite(Duration.ofSeconds(1));
    private static final NodeLimits TIGHT = NodeLimits.standard()
            .withConnections(5, 4)
            .withMessageBytes(300_000)
            .withMembers(8, 4);
    private static final Identity STRANGER = RawPeer.identity(66);

    private final FakeReplica victim = new FakeReplica(1);
    private final FakeReplica honest = new FakeReplica(2);
    private final Events events = new Events();
    private final SkippingClock clock = new SkippingClock();
    private GossipNode node;
    private PeerAddress address;

    /* The address of invented members, where nothing answers. */
    private Transport.Endpoint elsewhere;

    @BeforeEach
    void startAnHonestPair() throws IOException {
        elsewhere = transport().bind(new PeerAddress("127.0.0.1", 0));
        node = start(builder(victim).limits(TIGHT).listener(events));
        address = node.address();
        assertTrue(start(honest, node).awaitPeers(1, TIMEOUT));
    }

    @AfterEach
    void honestPeersGoOn() throws IOException, InterruptedException {
        elsewhere.close();
        victim.add("still here");
        honest.add("me too");
        assertTrue(honest.awaitWords("still here"));
        assertTrue(victim.awaitWords("me too"));
        assertFrugal();
    }

    /** Starts another node, which is linked with the victim and has short timeouts. */
    private GossipNode startAnother(FakeReplica replica, NodeTimers timers, Events seen) {
        return start(builder(replica).timers(timers).limits(TIGHT).listener(seen), node);
    }

    /** Starts another node, which is linked with the victim and reaches its timeouts when the test skips time. */
    private GossipNode startSkipping(FakeReplica replica, UnaryOperator<NodeTimers> timeouts, Events seen)
            throws InterruptedException {
        GossipNode other =
                start(clock.drive(builder(replica), timeouts).limits(TIGHT).listener(seen), node);
        assertTrue(other.awaitPeers(1, TIMEOUT));
        return other;
    }

    // --- before the handshake is complete

    @ParameterizedTest
    @CsvSource({
        "WRONG_MAGIC, 474554202f20485454502f312e310d0a",
        "WRONG_VERSION, c4d402010000000000000000",
        "OVERSIZE, c4d401017fffffff00000000",
        "OVERSIZE, c4d40101ffffffff00000000",
        // Within the limit for peers, but above that for strangers.
        "OVERSIZE, c4d401010000400000000000",
        "BAD_CHECKSUM, c4d401090000000000000000",
        "UNEXPECTED, c4d40109000000002710546c",
    })
    void badBytesInsteadOfAGreeting_areRefusedAtOnce(RejectReason reason, String hex) throws Exception {
        try (RawPeer hostile = RawPeer.dial(transport(), address)) {
            hostile.send(HexFormat.of().parseHex(hex));
            assertEquals(reason, hostile.awaitEnd());
            assertEquals(1, node.stats().rejects(reason));
        }
    }

    @Test
    void dataBeforeTheGreeting_isRefused() throws Exception {
        try (RawPeer hostile = RawPeer.dial(transport(), address)) {
            hostile.send(Attack.data("P forged"));
            assertEquals(RejectReason.UNEXPECTED, hostile.awaitEnd());
            assertTrue(!victim.words().contains("forged"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "WRONG_VERSION, 2, crdt4j, 66",
        "WRONG_CLUSTER, 1, other, 66",
        "DUPLICATE_REPLICA, 1, crdt4j, 1",
    })
    void strangers_areToldWhy(RejectReason reason, int version, String cluster, long id) throws Exception {
        try (RawPeer stranger = RawPeer.dial(transport(), address)) {
            stranger.send(new LinkMessage.Hello(
                    version, new Identity(cluster, ReplicaId.of(id), "x", Identity.nonceOf(5)), 1));
            assertEquals(reason, stranger.awaitEnd());
            assertEquals(1, node.stats().rejects(reason));
        }
    }

    @Test
    void greetingThatNeverEnds_isDroppedInTime() throws Exception {
        byte[] hello = Frame.encode(new LinkMessage.Hello(1, STRANGER, 1));
        GossipNode other = startSkipping(new FakeReplica(4), HostilePeerContract::late, new Events());
        try (RawPeer mute = RawPeer.dial(transport(), other.address());
                RawPeer slow = RawPeer.dial(transport(), other.address())) {
            mute.send(new byte[0]);
            slow.send(Arrays.copyOf(hello, hello.length - 1));
            awaitAccepted(other);
            clock.skip(SkippingClock.LIMIT);
            assertEquals(RejectReason.LATE_HANDSHAKE, slow.awaitEnd());
            assertEquals(RejectReason.LATE_HANDSHAKE, mute.awaitEnd());
        }
    }

    @Test
    void greetingByteByByte_isDroppedInTime_whileHonestPeersTalk() throws Exception {
        byte[] endless = ByteBuffer.allocate(Frame.GREETING_LIMIT)
                .putShort(Frame.MAGIC)
                .put((byte) Frame.VERSION)
                .put((byte) 1)
                .putInt(Frame.GREETING_LIMIT - Frame.HEADER)
                .array();
        FakeReplica talking = new FakeReplica(4);
        GossipNode other = startSkipping(talking, HostilePeerContract::late, new Events());
        try (RawPeer slow = RawPeer.dial(transport(), other.address())) {
            awaitAccepted(other);
            int bytes = 10;
            for (int sent = 1; sent <= bytes; sent++) {
                assertEquals(0, other.stats().rejects(RejectReason.LATE_HANDSHAKE));
                slow.send(new byte[] {endless[sent - 1]});
                clock.skip(SkippingClock.LIMIT.dividedBy(bytes)); // no pause between two bytes is too long
                honest.add("there " + sent);
                assertTrue(talking.awaitWords("there " + sent));
                talking.add("back " + sent);
                assertTrue(honest.awaitWords("back " + sent));
            }
            assertEquals(RejectReason.LATE_HANDSHAKE, slow.awaitEnd());
        }
    }

    /*
     * A node accepts connections in order, so the time for all earlier handshakes is running after this call. A test can then skip
     * exactly that time. A further skip would also pass the second in which the node sends its reason.
     */
    private void awaitAccepted(GossipNode other) throws IOException, RefusedException {
        RawPeer.greeted(transport(), other.address(), 77).close();
    }

    @Test
    void crowdOfStrangers_isKeptSmall_andLeavesRoomAgain() throws Exception {
        Events seen = new Events();
        // The node is apart from the honest pair, whose dials would take places in the handshake at any time.
        GossipNode other = start(clock.drive(builder(new FakeReplica(4)), HostilePeerContract::late)
                .limits(TIGHT)
                .listener(seen));
        start(new FakeReplica(5), other);
        assertTrue(other.awaitPeers(1, TIMEOUT));
        List<RawPeer> crowd = new ArrayList<>();
        try {
            while (crowd.size() < 25) {
                crowd.add(RawPeer.dial(transport(), other.address()));
            }
            assertTrue(seen.awaitRejected(RejectReason.TOO_MANY_PENDING, 20));
            clock.skip(SkippingClock.LIMIT);
            assertTrue(seen.awaitRejected(RejectReason.LATE_HANDSHAKE, 5));
            FakeReplica late = new FakeReplica(3);
            start(late, other);
            assertTrue(seen.awaitLinked(3, 1), "there is room again");
            assertEquals(5, other.stats().rejects(RejectReason.LATE_HANDSHAKE));
        } finally {
            for (RawPeer one : crowd) {
                one.close();
            }
        }
    }

    @Test
    void moreThanEnoughPeers_areRefused() throws Exception {
        List<RawPeer> peers = new ArrayList<>();
        try {
            for (int id = 100; id < 103; id++) {
                peers.add(RawPeer.greeted(transport(), address, id));
            }
            RawPeer surplus = RawPeer.dial(transport(), address);
            peers.add(surplus);
            surplus.send(new LinkMessage.Hello(1, STRANGER, 1));
            assertEquals(RejectReason.TOO_MANY_PEERS, surplus.awaitEnd());
        } finally {
            for (RawPeer peer : peers) {
                peer.close();
            }
        }
    }

    @Test
    void garbage_isSurvived() throws Exception {
        for (long seed = 0; seed < Scale.of(50); seed++) {
            Random random = new Random(seed);
            byte[] garbage = new byte[random.nextInt(3000)];
            random.nextBytes(garbage);
            boolean greets = random.nextBoolean();
            try (RawPeer hostile =
                    greets ? RawPeer.greeted(transport(), address, 1000 + seed) : RawPeer.dial(transport(), address)) {
                hostile.send(garbage);
                hostile.finish();
                hostile.awaitEnd();
            } catch (IOException e) {
                // The node may close the connection before all garbage is sent, or have no room for a stranger at the
                // moment.
                assertNotNull(e.getMessage(), "replay with seed " + seed);
            }
        }
    }

    // --- after the handshake

    @ParameterizedTest
    @EnumSource(Attack.class)
    void badBytesAfterTheGreeting_areRefused(Attack attack) throws Exception {
        try (RawPeer hostile = RawPeer.greeted(transport(), address, 66)) {
            hostile.send(attack.bytes());
            assertEquals(attack.reason, hostile.awaitEnd());
            assertTrue(events.awaitUnlinked(66, 1));
            assertEquals(1, node.stats().rejects(attack.reason));
        }
    }

    @Test
    void liesAboutMembers_areCountedAndCostNoLink() throws Exception {
        assertTrue(events.awaitMember(2, MemberState.ALIVE, 0));
        ReplicaId truthful = ReplicaId.of(2);
        try (RawPeer hostile = RawPeer.greeted(transport(), address, 66)) {
            hostile.send(rumour(truthful, "renamed", elsewhere.address().toString(), 5, MemberState.ALIVE));
            hostile.send(
                    rumour(truthful, "replica-2", elsewhere.address().toString(), Long.MAX_VALUE, MemberState.DEAD));
            hostile.send(rumour(
                    ReplicaId.of(1), "replica-1", elsewhere.address().toString(), Long.MAX_VALUE, MemberState.DEAD));
            hostile.send(rumour(ReplicaId.of(7), "x", "nowhere", 0, MemberState.ALIVE));
            assertTrue(events.awaitRejected(RejectReason.FALSE_RUMOUR, 1));
            assertTrue(events.awaitRejected(RejectReason.ABSURD_RUMOUR, 3));
            hostile.send(rumour(truthful, "replica-2", elsewhere.address().toString(), 9, MemberState.DEAD));
            assertTrue(events.awaitMember(2, MemberState.ALIVE, 10), "it lives to object");
            hostile.send(new LinkMessage.Ping(1));
            awaitPong(hostile);
        }
    }

    @Test
    void inventedMembers_areRememberedAndDialedUpToABound() throws Exception {
        assertTrue(events.awaitMember(2, MemberState.ALIVE, 0));
        try (RawPeer hostile = RawPeer.greeted(transport(), address, 66)) {
            for (int i = 0; i < 1000; i++) {
                hostile.send(
                        rumour(ReplicaId.of(1000 + i), "x", elsewhere.address().toString(), 0, MemberState.ALIVE));
            }
            assertTrue(events.awaitRejected(RejectReason.TOO_MANY_MEMBERS, 993));
            assertEquals(10, node.members().size(), "the node, the peer that said nothing of itself, and eight others");
            hostile.send(new LinkMessage.Ping(1));
            awaitPong(hostile);
        }
    }

    private static LinkMessage rumour(ReplicaId about, String name, String at, long incarnation, MemberState state) {
        Rumour rumour = new Rumour(about, name, at, incarnation, state, null);
        return new LinkMessage.Rumours(LinkMessage.Rumours.Purpose.NEWS, 0, List.of(rumour));
    }

    @Test
    void frameCutShort_isCounted() throws Exception {
        try (RawPeer hostile = RawPeer.greeted(transport(), address, 66)) {
            byte[] push = Attack.data("P never");
            hostile.send(Arrays.copyOf(push, push.length - 1));
            hostile.finish();
            assertTrue(events.awaitRejected(RejectReason.TRUNCATED, 1));
            assertTrue(events.awaitUnlinked(66, 1));
        }
    }

    @Test
    void messageAboveTheLimit_isCalledTooLarge_andCostsNoLink() throws Exception {
        try (RawPeer hostile = RawPeer.greeted(transport(), address, 66)) {
            byte[] fragment = Frame.encode(new Data(Data.Kind.FRAGMENT, new byte[100_000]));
            for (int i = 0; i < 4; i++) {
                hostile.send(fragment);
            }
            hostile.send(Attack.data("P dropped"));
            hostile.send(Attack.data("P fine"));
            assertTrue(victim.awaitWords("fine"));
            assertEquals(1, node.stats().rejects(RejectReason.TOO_LARGE));
            assertEquals(0, node.stats().rejects(RejectReason.OVERSIZE));
        }
    }

    @Test
    void refusalOfTheReplica_isCountedAndCostsNoLink() throws Exception {
        try (RawPeer peer = RawPeer.greeted(transport(), address, 66)) {
            peer.send(Attack.data("L "));
            peer.send(Attack.data("T "));
            peer.send(Attack.data("P fine"));
            assertTrue(victim.awaitWords("fine"));
            assertEquals(1, node.stats().rejects(RejectReason.LIMIT_EXCEEDED));
            assertEquals(1, node.stats().rejects(RejectReason.REFUSED_DATA));
        }
    }

    @Test
    void silentPeer_isPingedAndThenGivenUp() throws Exception {
        Events seen = new Events();
        NodeTimers timers = PATIENT.withSilence(Duration.ofMillis(100), Duration.ofSeconds(2));
        GossipNode other = startAnother(new FakeReplica(4), timers, seen);
        try (RawPeer dead = RawPeer.greeted(transport(), other.address(), 66)) {
            LinkMessage message = dead.receive();
            while (!(message instanceof LinkMessage.Ping)) {
                message = dead.receive();
            }
            assertEquals(RejectReason.SILENT, dead.awaitEnd());
            assertTrue(seen.awaitUnlinked(66, 1));
        }
    }

    @Test
    void peerThatTakesNothing_isGivenUp() throws Exception {
        FakeReplica shouting = new FakeReplica(4);
        Events seen = new Events();
        GossipNode other = startAnother(shouting, STALLED_SOON, seen);
        try (RawPeer stuck = RawPeer.greeted(transport(), other.address(), 66)) {
            for (int i = 0; i < 2000; i++) {
                shouting.shout(10_000);
            }
            boolean up = true;
            while (up) {
                try {
                    stuck.send(new LinkMessage.Ping(1));
                } catch (IOException e) {
                    up = false;
                }
            }
            assertTrue(seen.awaitRejected(RejectReason.STALLED, 1));
        }
    }

    @Test
    void peerThatAsksAndNeverListens_getsABoundedNumberOfAnswers() throws Exception {
        FakeReplica asked = new FakeReplica(4);
        for (int i = 0; i < 50; i++) {
            asked.addSilently("word-" + i);
        }
        Events seen = new Events();
        GossipNode other = start(clock.drive(builder(asked), timers -> timers.withWrite(SkippingClock.LIMIT))
                .limits(TIGHT)
                .listener(seen));
        try (RawPeer greedy = RawPeer.greeted(transport(), other.address(), 66)) {
            byte[] question = Frame.encode(new Data(Data.Kind.DIGEST, "D ".getBytes(StandardCharsets.UTF_8)));
            for (int i = 0; i < 500; i++) {
                greedy.send(question);
            }
            assertTrue(asked.await(
                    replica -> replica.received().stream().filter("D "::equals).count() >= 500));
            assertTrue(other.stats().collapses() >= 400, () -> "stats " + other.stats());
            int parts = 0;
            while (parts < NodeConfig.WINDOW) {
                parts += isPart(greedy.receive()) ? 1 : 0;
            }
            clock.skipUntil(other, RejectReason.STALLED, 1);
            LinkMessage message = receiveOrReject(greedy);
            while (!(message instanceof LinkMessage.Reject)) {
                parts += isPart(message) ? 1 : 0;
                message = receiveOrReject(greedy);
            }
            assertEquals(NodeConfig.WINDOW, parts, "parts without an acknowledgement");
            assertTrue(seen.awaitRejected(RejectReason.STALLED, 1));
        }
    }

    private static boolean isPart(LinkMessage message) {
        return message instanceof Data data && data.kind() == Data.Kind.PART;
    }

    private static LinkMessage receiveOrReject(RawPeer peer) throws Exception {
        try {
            return peer.receive();
        } catch (IOException | AssertionError e) {
            return new LinkMessage.Reject(RejectReason.STALLED);
        }
    }

    // --- limits

    @Test
    void peerThatSentDamage_mustStayAwayForAWhile() throws Exception {
        try (RawPeer hostile = RawPeer.greeted(transport(), address, 66)) {
            hostile.send(Attack.data("nonsense"));
            assertEquals(RejectReason.CORRUPT_DATA, hostile.awaitEnd());
        }
        try (RawPeer again = RawPeer.dial(transport(), address)) {
            again.send(new LinkMessage.Hello(1, STRANGER, 2));
            assertEquals(RejectReason.QUARANTINED, again.awaitEnd());
            assertEquals(1, node.stats().rejects(RejectReason.QUARANTINED));
        }
        RawPeer.greeted(transport(), address, 67).close();
    }

    @Test
    void quarantine_ends() throws Exception {
        Events seen = new Events();
        GossipNode other = start(builder(new FakeReplica(4))
                .timers(PATIENT.withQuarantine(Duration.ofMillis(1)))
                .listener(seen));
        for (int life = 1; life <= 2; life++) {
            RawPeer hostile = RawPeer.dial(transport(), other.address());
            RejectReason reason = RejectReason.QUARANTINED;
            // The quarantine of a millisecond may not be over yet.
            while (reason == RejectReason.QUARANTINED) {
                hostile.close();
                hostile = RawPeer.dial(transport(), other.address());
                hostile.send(new LinkMessage.Hello(1, STRANGER, life));
                hostile.send(Attack.data("nonsense"));
                reason = hostile.awaitEnd();
            }
            hostile.close();
            assertTrue(seen.awaitRejected(RejectReason.CORRUPT_DATA, life));
            assertTrue(seen.awaitUnlinked(66, life));
        }
    }

    @Test
    void unfinishedMessages_shareABudget_andGiveItBack() throws Exception {
        Events seen = new Events();
        GossipNode other = start(builder(new FakeReplica(4))
                .limits(NodeLimits.standard().withMessageBytes(300_000).withUnfinishedBytes(500_000))
                .listener(seen));
        byte[] fragment = Frame.encode(new Data(Data.Kind.FRAGMENT, new byte[200_000]));
        try (RawPeer first = RawPeer.greeted(transport(), other.address(), 66);
                RawPeer second = RawPeer.greeted(transport(), other.address(), 67);
                RawPeer third = RawPeer.greeted(transport(), other.address(), 68)) {
            for (RawPeer peer : List.of(first, second)) {
                peer.send(fragment);
                peer.send(new LinkMessage.Ping(1));
                awaitPong(peer);
            }
            third.send(fragment);
            assertEquals(RejectReason.OVER_BUDGET, third.awaitEnd());
            first.finish();
            assertTrue(seen.awaitUnlinked(66, 1));
            try (RawPeer fourth = RawPeer.greeted(transport(), other.address(), 69)) {
                fourth.send(fragment);
                fourth.send(new LinkMessage.Ping(1));
                awaitPong(fourth);
            }
        }
        assertEquals(1, other.stats().rejects(RejectReason.OVER_BUDGET));
    }

    private static void awaitPong(RawPeer peer) throws Exception {
        while (!(peer.receive() instanceof LinkMessage.Pong)) {
            Thread.onSpinWait();
        }
    }

    @Test
    void floodOfValidPushes_isTaken_andOthersAreServedMeanwhile() throws Exception {
        int count = 20_000;
        try (RawPeer flood = RawPeer.greeted(transport(), address, 66)) {
            byte[] noise = Attack.data("N " + "x".repeat(100));
            for (int i = 0; i < count; i++) {
                flood.send(noise);
                if (i == count / 2) {
                    honest.add("in between");
                    assertTrue(victim.awaitWords("in between"));
                }
            }
            flood.send(Attack.data("P last"));
            assertTrue(victim.awaitWords("last"));
            assertTrue(node.stats().messagesIn() >= count);
        }
    }

    private static NodeTimers late(NodeTimers timers) {
        return timers.withHandshake(SkippingClock.LIMIT);
    }
}
