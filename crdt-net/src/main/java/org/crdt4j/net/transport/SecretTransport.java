// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.crdt4j.annotation.InternalApi;

/**
 * Protects another transport with a shared secret: both ends prove that they know it, and every byte is encrypted and authenticated with
 * AES-256-GCM under keys of that one connection. All nodes that know the secret are trusted equally.
 */
@InternalApi
public final class SecretTransport implements Transport {
    private final Transport carrier;
    private final KeyRing secrets;
    private final SecureRandom random;

    /**
     * Creates a transport over TCP, to any address.
     *
     * @param secrets the secrets of the node; may change later
     */
    public SecretTransport(KeyRing secrets) {
        this(secrets, TcpTransport.insecure());
    }

    /**
     * Creates a transport over another one.
     *
     * @param secrets the secrets of the node; may change later
     * @param carrier transmits the encrypted bytes
     */
    public SecretTransport(KeyRing secrets, Transport carrier) {
        this.secrets = secrets;
        this.carrier = carrier;
        random = new SecureRandom();
    }

    @Override
    public Endpoint bind(PeerAddress address) throws IOException {
        return new SecretEndpoint(this, carrier.bind(address));
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        return new SecretConnection(carrier.connect(address, timeout), secrets, random, true);
    }

    @Override
    public List<PeerAddress> lookUp(PeerAddress address) throws IOException {
        return carrier.lookUp(address);
    }

    @Override
    public void check(PeerAddress address) {
        carrier.check(address);
    }

    private record SecretEndpoint(SecretTransport transport, Endpoint carrier) implements Endpoint {

        @Override
        public PeerAddress address() {
            return carrier.address();
        }

        @Override
        public Connection accept() throws IOException {
            return new SecretConnection(carrier.accept(), transport.secrets, transport.random, false);
        }

        @Override
        public void close() throws IOException {
            carrier.close();
        }
    }
}
