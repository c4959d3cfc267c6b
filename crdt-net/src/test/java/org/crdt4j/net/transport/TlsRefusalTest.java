// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.reason.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The messages of both ends when TLS fails: an operator finds the reason in either log. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TlsRefusalTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private AuthenticationException near;
    private AuthenticationException far;

    /** Runs a handshake that fails; closes the connection when both ends have noticed. */
    private void fail(Transport dialing, Transport accepting) throws Exception {
        try (Transport.Endpoint door = accepting.bind(PeerAddress.parse("127.0.0.1:0"));
                Transport.Connection dialer = dialing.connect(door.address(), TIMEOUT);
                Transport.Connection acceptor = door.accept()) {
            CompletableFuture<Credentials> accepted = new CompletableFuture<>();
            Thread thread = new Thread(() -> {
                try {
                    accepted.complete(acceptor.authenticate(new byte[0]));
                } catch (Exception e) {
                    accepted.completeExceptionally(e);
                }
            });
            thread.setDaemon(true);
            thread.start();
            near = assertThrows(AuthenticationException.class, () -> {
                dialer.authenticate(new byte[0]);
                dialer.read(new byte[1]);
            });
            far = (AuthenticationException)
                    assertThrows(ExecutionException.class, accepted::get).getCause();
        }
    }

    @Test
    void expiredCertificateOfTheDialer_isNamedWithItsDates_atBothEnds() throws Exception {
        Authority authority = new Authority("test");
        Authority.Holder expired = authority.issue(Duration.ofMinutes(-1), "us");
        fail(new TlsTransport(authority.context(expired)), new TlsTransport(authority.context(authority.issue("eu"))));
        String dates = "the certificate of [us], valid from "
                + expired.certificate().getNotBefore().toInstant() + " to "
                + expired.certificate().getNotAfter().toInstant();
        assertFalse(far.isByPeer());
        assertTrue(far.getMessage().contains(dates), far.getMessage());
        assertTrue(near.isByPeer());
        assertTrue(near.getMessage().contains("this node shows " + dates), near.getMessage());
    }

    @Test
    void expiredCertificateOfTheAcceptor_isNamedWithItsDates_atBothEnds() throws Exception {
        Authority authority = new Authority("test");
        Authority.Holder expired = authority.issue(Duration.ofMinutes(-1), "eu");
        fail(new TlsTransport(authority.context(authority.issue("us"))), new TlsTransport(authority.context(expired)));
        String dates = "the certificate of [eu], valid from "
                + expired.certificate().getNotBefore().toInstant();
        assertTrue(near.getMessage().contains(dates), near.getMessage());
        assertTrue(far.isByPeer());
        assertTrue(far.getMessage().contains("this node shows " + dates), far.getMessage());
    }

    /** Lets a connection carry a byte, and returns how its reader fails when these bytes follow on the socket. */
    private static IOException failureOfOpenLink(byte[] raw) throws Exception {
        Authority authority = new Authority("test");
        SSLContext context = authority.context(authority.issue("eu"));
        TcpTransport tcp = TcpTransport.loopback();
        try (TcpTransport.TcpEndpoint door = tcp.listen(PeerAddress.parse("127.0.0.1:0"));
                TcpTransport.TcpConnection wire = tcp.dial(door.address(), TIMEOUT);
                TlsConnection acceptor = new TlsConnection(context, () -> 0, door.accept(), false)) {
            TlsConnection dialer = new TlsConnection(context, () -> 0, wire, true);
            FutureTask<Credentials> accepted = new FutureTask<>(() -> acceptor.authenticate(new byte[0]));
            new Thread(accepted).start();
            dialer.authenticate(new byte[0]);
            accepted.get();
            dialer.write(new byte[1], 0, 1);
            assertEquals(1, acceptor.read(new byte[1]));
            wire.write(raw, 0, raw.length);
            return assertThrows(IOException.class, () -> acceptor.read(new byte[1]));
        }
    }

    @Test
    void changedHeaderOnAnOpenLink_isABrokenSeal_andNoOtherProtocol() throws Exception {
        IOException failure = failureOfOpenLink(new byte[] {23, 3, 3, -1, -1});
        assertEquals(
                RejectReason.BAD_SEAL,
                assertInstanceOf(AuthenticationException.class, failure, failure::toString)
                        .reason());
    }

    @Test
    void otherFailureOfAnOpenLink_onlyEndsIt() throws Exception {
        SSLSession session = SSLContext.getDefault().createSSLEngine().getSession();
        for (String message : List.of("Connection or outbound has closed", "Received fatal alert: internal_error")) {
            SSLException failure = new SSLException(message);
            assertSame(failure, TlsRefusal.ofOpenLink(failure, session));
        }
    }

    @Test
    void nodeWithoutTls_isToldThatTheOtherSideSpeaksIt() {
        for (byte record : new byte[] {21, 22}) {
            FrameDecoder decoder = new FrameDecoder(1000);
            decoder.feed(new byte[] {record, 3, 3, 0, 2}, 0, 5);
            RefusedException refusal = assertThrows(RefusedException.class, decoder::next);
            assertEquals(RejectReason.WRONG_MAGIC, refusal.reason());
            assertEquals("the other side speaks TLS, and this node does not", refusal.getMessage());
        }
    }
}
