// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.crdt4j.annotation.InternalApi;

/**
 * TLS 1.3 over TCP, with a certificate at both ends. Older versions are refused. The trust manager of the context decides which
 * certificates are accepted; the node checks that a certificate belongs to the replica that uses it, see {@link TlsCredentials}.
 *
 * <p>The accepting thread does not wait for the handshake, which is done by {@link Transport.Connection#authenticate}.
 */
@InternalApi
public final class TlsTransport implements Transport {
    private final SSLContext context;
    private final LongSupplier clock;
    private final TcpTransport tcp = TcpTransport.insecure();

    /**
     * Creates a transport with the keys and the trusted authorities of a context.
     *
     * @param context initialised with a key manager and a trust manager
     */
    public TlsTransport(SSLContext context) {
        this(context, () -> Long.MIN_VALUE);
    }

    /**
     * Creates a transport that also refuses resumed sessions. A server of the application that uses the same context may have issued
     * tickets, and the trust manager does not check a peer that resumes a session.
     *
     * @param context initialised with a key manager and a trust manager
     * @param clock the system time in milliseconds
     */
    public TlsTransport(SSLContext context, LongSupplier clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public Endpoint bind(PeerAddress address) throws IOException {
        return new TlsEndpoint(this, tcp.listen(address));
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        return new TlsConnection(context, clock, tcp.dial(address, timeout), true);
    }

    @Override
    public List<PeerAddress> lookUp(PeerAddress address) throws IOException {
        return tcp.lookUp(address);
    }

    /** Does nothing, because TLS protects connections to any address. */
    @Override
    public void check(PeerAddress address) {}

    private record TlsEndpoint(TlsTransport transport, TcpTransport.TcpEndpoint tcp) implements Endpoint {

        @Override
        public PeerAddress address() {
            return tcp.address();
        }

        @Override
        public Connection accept() throws IOException {
            return new TlsConnection(transport.context, transport.clock, tcp.accept(), false);
        }

        @Override
        public void close() throws IOException {
            tcp.close();
        }
    }
}
