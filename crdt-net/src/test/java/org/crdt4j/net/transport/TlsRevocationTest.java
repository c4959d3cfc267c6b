// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.crdt4j.net.reason.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A certificate that the trust manager no longer accepts is refused on the next connection, even if the previous one succeeded. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class TlsRevocationTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Set<X509Certificate> revoked = ConcurrentHashMap.newKeySet();
    private Authority.Holder dialer;
    private Authority.Holder acceptor;
    private SSLContext dialing;
    private SSLContext accepting;
    private Transport.Endpoint door;

    @BeforeEach
    void listen() throws Exception {
        Authority authority = new Authority("test");
        dialer = authority.issue("dialer");
        acceptor = authority.issue("acceptor");
        dialing = authority.context(dialer, revoked::contains);
        accepting = authority.context(acceptor, revoked::contains);
        door = new TlsTransport(accepting, System::currentTimeMillis).bind(PeerAddress.parse("127.0.0.1:0"));
    }

    @AfterEach
    void close() throws Exception {
        door.close();
    }

    @Test
    void dialerWhoseCertificateWasRevoked_isRefused() throws Exception {
        meet();
        meet();
        revoked.add(dialer.certificate());
        ExecutionException refusal = assertThrows(ExecutionException.class, this::meet);
        assertEquals(RejectReason.BAD_CERTIFICATE, ((AuthenticationException) refusal.getCause()).reason());
    }

    @Test
    void acceptorWhoseCertificateWasRevoked_isRefused() throws Exception {
        meet();
        meet();
        revoked.add(acceptor.certificate());
        assertEquals(
                RejectReason.BAD_CERTIFICATE,
                assertThrows(AuthenticationException.class, this::meet).reason());
    }

    /** Dials like a node of an older version, which resumes every session for which it has a ticket. */
    @Test
    void dialerThatWouldResumeASession_getsNoTicket() throws Exception {
        dialPlainly().get();
        dialPlainly().get();
        revoked.add(dialer.certificate());
        String refusal = assertThrows(
                        ExecutionException.class, () -> dialPlainly().get())
                .getMessage();
        assertTrue(refusal.contains("the certificate was revoked"), refusal);
    }

    /** The tickets come from another server with the same context, which issues them as the JDK does by default. */
    @Test
    void sessionThatBeganElsewhere_isRefused() throws Exception {
        PeerAddress address = door.address();
        door.close();
        try (ServerSocket other = accepting
                .getServerSocketFactory()
                .createServerSocket(address.port(), 1, InetAddress.getByName(address.host()))) {
            ((SSLServerSocket) other).setNeedClientAuth(true);
            CompletableFuture<Void> served = serve(() -> {
                try (Socket socket = other.accept()) {
                    socket.getOutputStream().write(1);
                }
            });
            dialPlainly(served).get();
        }
        door = new TlsTransport(accepting, System::currentTimeMillis).bind(address);
        String refusal = assertThrows(
                        ExecutionException.class, () -> dialPlainly().get())
                .getMessage();
        assertTrue(refusal.contains("resumed a TLS session"), refusal);
    }

    private CompletableFuture<Void> dialPlainly() {
        return dialPlainly(serve());
    }

    private CompletableFuture<Void> dialPlainly(CompletableFuture<Void> served) {
        try (SSLSocket socket = (SSLSocket) dialing.getSocketFactory()
                .createSocket("127.0.0.1", door.address().port())) {
            socket.getInputStream().read();
        } catch (IOException e) {
            // The exception of the other end is the one that matters.
            return served;
        }
        return served;
    }

    /** Opens a connection, with handshake and first byte, with which a ticket would arrive. */
    private void meet() throws Exception {
        CompletableFuture<Void> served = serve();
        IOException failure = null;
        try (Transport.Connection near =
                new TlsTransport(dialing, System::currentTimeMillis).connect(door.address(), TIMEOUT)) {
            near.authenticate(new byte[0]);
            assertEquals(1, near.read(new byte[1]));
        } catch (AuthenticationException e) {
            if (!e.isByPeer()) {
                throw e;
            }
            failure = e;
        } catch (IOException e) {
            failure = e;
        }
        // If the other end refused this one, its exception has more detail.
        served.get();
        if (failure != null) {
            throw failure;
        }
    }

    private CompletableFuture<Void> serve() {
        return serve(() -> {
            try (Transport.Connection far = door.accept()) {
                far.authenticate(new byte[0]);
                far.write(new byte[] {1}, 0, 1);
            }
        });
    }

    /** The actions of the accepting side. */
    @FunctionalInterface
    private interface Side {
        void run() throws IOException;
    }

    private static CompletableFuture<Void> serve(Side side) {
        CompletableFuture<Void> served = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                side.run();
                served.complete(null);
            } catch (IOException e) {
                served.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return served;
    }
}
