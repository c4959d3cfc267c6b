// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.time.Duration;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;

/** A transport with an endpoint that is already open, so that a test knows a node's port before its start and no other socket can take it. */
record BoundTransport(Transport transport, Transport.Endpoint endpoint) implements Transport {

    @Override
    public Endpoint bind(PeerAddress address) {
        return endpoint;
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        return transport.connect(address, timeout);
    }

    @Override
    public void check(PeerAddress address) {
        transport.check(address);
    }
}
