// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.security.AlgorithmConstraints;
import java.security.AlgorithmParameters;
import java.security.CryptoPrimitive;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Set;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/*
 * In TLS 1.3 the dialing side completes its handshake before the other side has checked its certificate. A refusal then arrives with the
 * first read. So the exceptions of read() are classified as carefully as those of the handshake.
 *
 * A resumed session, possible for up to 24 hours, bypasses the trust manager. So no session is resumed: the accepting side issues no
 * tickets, the dialing side uses none, and both check that the session is not older than the connection.
 */
/**
 * A connection with TLS 1.3 over a socket. Closing it closes the socket at once, because an orderly end of TLS could block indefinitely.
 */
final class TlsConnection implements Transport.Connection {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final SSLContext context;
    private final LongSupplier clock;
    private final TcpTransport.TcpConnection tcp;
    private final boolean dialed;
    private volatile @Nullable SSLSocket tls;

    /** The session of the accepting side, kept because a socket no longer has one after a failed handshake. */
    private volatile @Nullable SSLSession begun;

    /** Whether the other end has accepted this one; the dialing side learns that with its first read. */
    private volatile boolean isAccepted;

    TlsConnection(SSLContext context, LongSupplier clock, TcpTransport.TcpConnection tcp, boolean dialed) {
        this.context = context;
        this.clock = clock;
        this.tcp = tcp;
        this.dialed = dialed;
        isAccepted = !dialed;
    }

    @Override
    public Credentials authenticate(byte[] introduction) throws IOException {
        try {
            SSLSocket socket = layer(tcp.socket());
            long begin = clock.getAsLong();
            socket.startHandshake();
            SSLSession session = socket.getSession();
            checkNew(session, begin);
            X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
            TlsCredentials credentials = TlsCredentials.of(certificate);
            tls = socket;
            return credentials;
        } catch (SSLException e) {
            tcp.finish();
            if (!dialed && begun == null && e.getCause() instanceof EOFException ended) {
                throw ended; // a health check closes its connection before the first message
            }
            throw TlsRefusal.of(e, begun);
        } catch (GeneralSecurityException e) {
            tcp.finish();
            throw AuthenticationException.here(RejectReason.BAD_CERTIFICATE, e.getMessage(), e);
        }
    }

    private void checkNew(SSLSession session, long begin) throws IOException {
        if (session.getCreationTime() >= begin) {
            return;
        }
        session.invalidate();
        if (dialed) {
            // Another connection has received a ticket in the meantime. The next attempt starts with a full handshake.
            tcp.close();
            throw new IOException("the TLS session was resumed");
        }
        tcp.finish();
        throw AuthenticationException.here(
                RejectReason.BAD_CERTIFICATE,
                "the other side resumed a TLS session instead of presenting its certificate",
                null);
    }

    /*
     * The socket below stays open when a handshake fails: otherwise data that the other end has sent meanwhile would reset the connection.
     */
    private SSLSocket layer(Socket socket) throws IOException {
        SSLSocket layered = (SSLSocket)
                (dialed
                        ? context.getSocketFactory()
                                .createSocket(
                                        socket,
                                        tcp.remote().hostName(),
                                        tcp.remote().port(),
                                        false)
                        : context.getSocketFactory().createSocket(socket, null, false));
        layered.setUseClientMode(dialed);
        if (dialed) {
            forgetSessions();
        } else {
            layered.setNeedClientAuth(true);
            SSLParameters parameters = layered.getSSLParameters();
            parameters.setAlgorithmConstraints(new WithoutTickets(layered));
            layered.setSSLParameters(parameters);
        }
        layered.setEnabledProtocols(PROTOCOLS);
        return layered;
    }

    private void forgetSessions() {
        SSLSessionContext remembered = context.getClientSessionContext();
        for (byte[] id : Collections.list(remembered.getIds())) {
            SSLSession session = remembered.getSession(id);
            if (session != null
                    && tcp.remote().hostName().equalsIgnoreCase(session.getPeerHost())
                    && tcp.remote().port() == session.getPeerPort()) {
                session.invalidate();
            }
        }
    }

    /**
     * Permits every algorithm. It is called during the handshake, the only time at which a single connection can exclude its session from
     * resumption. The context, which the application may also use elsewhere, stays unchanged.
     */
    private final class WithoutTickets implements AlgorithmConstraints {
        private final SSLSocket socket;

        WithoutTickets(SSLSocket socket) {
            this.socket = socket;
        }

        private boolean permits() {
            SSLSession session = socket.getHandshakeSession();
            if (session != null) {
                session.invalidate();
                begun = session;
            }
            return true;
        }

        @Override
        public boolean permits(Set<CryptoPrimitive> uses, String algorithm, @Nullable AlgorithmParameters parameters) {
            return permits();
        }

        @Override
        public boolean permits(Set<CryptoPrimitive> uses, Key key) {
            return permits();
        }

        @Override
        public boolean permits(
                Set<CryptoPrimitive> uses, String algorithm, Key key, @Nullable AlgorithmParameters parameters) {
            return permits();
        }
    }

    @Override
    public PeerAddress remote() {
        return tcp.remote();
    }

    @Override
    public int read(byte[] buffer) throws IOException {
        SSLSocket open = tls;
        if (open == null) {
            // The alert has been sent. The caller discards what still arrives, because a reset could overtake the
            // alert.
            return tcp.read(buffer);
        }
        try {
            int count = open.getInputStream().read(buffer);
            isAccepted = true;
            return count;
        } catch (SSLException e) {
            throw isAccepted ? TlsRefusal.ofOpenLink(e, open.getSession()) : TlsRefusal.of(e, open.getSession());
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        open().getOutputStream().write(bytes, offset, length);
    }

    @Override
    public void finish() throws IOException {
        open().shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        tcp.close();
    }

    private SSLSocket open() throws IOException {
        SSLSocket open = tls;
        if (open == null) {
            throw new IOException("the TLS handshake is not complete");
        }
        return open;
    }
}
