// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.Authority;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.TcpTransport;
import org.crdt4j.net.transport.TlsTransport;
import org.crdt4j.net.transport.Transport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which peers can connect over TLS and which are refused, while an honest pair continues. */
@Tag("slow")
final class TlsGossipTest extends LiveNodes {
    private final FakeReplica victim = new FakeReplica(1);
    private final FakeReplica honest = new FakeReplica(2);
    private final Events events = new Events();
    private Authority authority;
    private GossipNode node;
    private PeerAddress address;

    @Override
    Transport newTransport() {
        try {
            authority = new Authority("cluster");
            return tls(authority.context(authority.issue("replica-1")));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Thread.ofVirtual().name(prefix, 0).factory();
    }

    private static Transport tls(SSLContext context) {
        return new TlsTransport(context);
    }

    private Transport of(String... names) throws GeneralSecurityException {
        return tls(authority.context(authority.issue(names)));
    }

    @BeforeEach
    void startAnHonestPair() throws GeneralSecurityException {
        node = start(builder(victim).listener(events));
        address = node.address();
        assertTrue(
                start(builder(honest).transport(of("crdt4j:replica-2")), node).awaitPeers(1, TIMEOUT));
    }

    @AfterEach
    void honestPeersGoOn() throws InterruptedException {
        victim.add("still here");
        honest.add("me too");
        assertTrue(honest.awaitWords("still here"));
        assertTrue(victim.awaitWords("me too"));
        assertFrugal();
    }

    @Test
    void certificateOfTheReplica_isWelcome_alsoWhenItIsRenewed() throws Exception {
        for (int life = 0; life < 2; life++) {
            FakeReplica third = new FakeReplica(3);
            GossipNode other = start(builder(third).transport(of("replica-3")), node);
            assertTrue(third.awaitWords());
            assertTrue(other.awaitPeers(1, TIMEOUT));
            other.close();
            assertTrue(events.awaitUnlinked(3, life + 1));
        }
    }

    @Test
    void expiredCertificate_isRefused() throws Exception {
        Authority.Holder expired = authority.issue(Duration.ofMinutes(-1), "replica-3");
        refused(tls(authority.context(expired)), RejectReason.BAD_CERTIFICATE);
    }

    @Test
    void certificateOfAForeignAuthority_isRefused() throws Exception {
        Authority.Holder foreign = new Authority("cluster").issue("replica-3");
        refused(tls(authority.context(foreign)), RejectReason.BAD_CERTIFICATE);
    }

    @Test
    void missingCertificate_isRefused() throws Exception {
        refused(tls(authority.withoutCertificate()), RejectReason.BAD_CERTIFICATE);
    }

    @Test
    void certificateWithoutTheNameOfTheReplica_isRefused() throws Exception {
        refused(of("replica-2", "*", "replica-33"), RejectReason.WRONG_IDENTITY);
    }

    @Test
    void certificateWithoutNames_isRefused() throws Exception {
        refused(of(), RejectReason.WRONG_IDENTITY);
    }

    /** Checks that a node that dials is refused, and that both ends count it. */
    private void refused(Transport transport, RejectReason reason) throws Exception {
        Events dialer = new Events();
        GossipNode stranger =
                start(builder(new FakeReplica(3)).transport(transport).listener(dialer), node);
        assertTrue(events.awaitRejected(reason, 1));
        assertTrue(dialer.awaitRejectedBy(reason, 1));
        assertTrue(node.stats().rejects(reason) >= 1);
        assertTrue(stranger.peers().isEmpty());
    }

    @Test
    void dialerChecksTheOtherSideToo() throws Exception {
        Events dialer = new Events();
        Transport suspicious = tls(new Authority("other").context(authority.issue("replica-3")));
        start(builder(new FakeReplica(3)).transport(suspicious).listener(dialer), node);
        assertTrue(dialer.awaitRejected(RejectReason.BAD_CERTIFICATE, 1));
        assertTrue(events.awaitRejectedBy(RejectReason.BAD_CERTIFICATE, 1));
    }

    @Test
    void sameCertificateWithAnotherReplica_isRefused_untilItIsForgotten() throws Exception {
        Transport shared = of("raw-66", "raw-67");
        RawPeer holder = RawPeer.greeted(shared, address, 66);
        // The same name, but a new identity; the same certificate under another name.
        Identity renamed = new Identity("crdt4j", ReplicaId.of(67), "raw-66", Identity.nonceOf(5));
        for (Identity identity : new Identity[] {renamed, RawPeer.identity(67)}) {
            try (RawPeer thief = RawPeer.dial(shared, address)) {
                thief.send(new LinkMessage.Hello(1, identity, 1));
                assertEquals(RejectReason.WRONG_IDENTITY, thief.awaitEnd());
            }
        }
        node.links().forget("raw-66");
        RawPeer.greeted(shared, address, 67).close();
        assertTrue(events.awaitUnlinked(67, 1));
        holder.close();
    }

    @Test
    void certificateOfANodeThatHasLeftOrIsDead_isFree() throws Exception {
        Transport reused = of("replica-3", "replica-4", "replica-5");
        NodeTimers quick = PATIENT.withProbe(Duration.ofMillis(20), Duration.ofHours(1));
        GossipNode stays =
                start(builder(new FakeReplica(6)).transport(of("replica-6")).timers(quick));
        GossipNode leaves = start(builder(new FakeReplica(3)).transport(reused), stays);
        assertTrue(leaves.awaitPeers(1, TIMEOUT));
        leaves.leave();
        GossipNode dies = start(builder(new FakeReplica(4)).transport(reused), stays);
        assertTrue(dies.awaitPeers(1, TIMEOUT));
        dies.close();
        assertTrue(start(builder(new FakeReplica(5)).transport(reused), stays).awaitPeers(1, TIMEOUT));
    }

    @Test
    void sharedCertificate_admitsAllItsHolders_andNoOtherService() throws Exception {
        Transport orders = of("orders");
        Events seen = new Events();
        GossipNode first = start(builder(new FakeReplica(3))
                .transport(orders)
                .sharedCertificate("orders")
                .listener(seen));
        start(builder(new FakeReplica(4)).transport(orders).sharedCertificate("orders"), first);
        start(builder(new FakeReplica(5)).transport(orders).sharedCertificate("orders"), first);
        assertTrue(first.awaitPeers(2, TIMEOUT));
        start(builder(new FakeReplica(6)).transport(of("billing")).sharedCertificate("orders"), first);
        assertTrue(seen.awaitRejected(RejectReason.WRONG_IDENTITY, 1));
        assertEquals(2, first.peers().size());
    }

    @Test
    void sharedCertificateWithoutTls_isRefused() {
        assertThrows(
                IllegalStateException.class,
                GossipNode.builder(new FakeReplica(3)).sharedCertificate("orders")::start);
    }

    @Test
    void memberCannotTakeTheIdentityOfAnother() throws Exception {
        Identity stolen = new Identity("crdt4j", honest.id(), "raw-66", Identity.nonceOf(5));
        try (RawPeer thief = RawPeer.dial(of("raw-66"), address)) {
            thief.send(new LinkMessage.Hello(1, stolen, 1));
            assertEquals(RejectReason.WRONG_IDENTITY, thief.awaitEnd());
            assertEquals(1, node.peers().size());
        }
    }

    @Test
    void plainText_isRefused() throws Exception {
        try (RawPeer plain = RawPeer.dial(TcpTransport.loopback(), address)) {
            plain.send(new LinkMessage.Hello(1, RawPeer.identity(66), 1));
            assertTrue(events.awaitRejected(RejectReason.UNPROTECTED, 1));
        }
    }

    @Test
    void olderTls_isRefused() throws Exception {
        SSLContext context = authority.context(authority.issue("replica-3"));
        try (SSLSocket old = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", address.port())) {
            old.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThrows(SSLException.class, old::startHandshake);
            assertTrue(events.awaitRejected(RejectReason.UNPROTECTED, 1));
        }
    }

    @Test
    void handshakeOfTlsThatNeverEnds_isDroppedInTime() throws Exception {
        Events impatient = new Events();
        GossipNode other = start(builder(new FakeReplica(4))
                .transport(of("replica-4"))
                .timers(PATIENT.withHandshake(Duration.ofMillis(200)))
                .listener(impatient));
        try (RawPeer slow = RawPeer.dial(TcpTransport.loopback(), other.address())) {
            slow.send(new byte[] {0x16, 3, 1});
            assertTrue(impatient.awaitRejected(RejectReason.LATE_HANDSHAKE, 1));
            slow.awaitEnd();
        }
    }
}
