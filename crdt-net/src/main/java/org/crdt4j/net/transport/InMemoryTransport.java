// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The transport of an {@link InMemoryNetwork}. */
public final class InMemoryTransport implements Transport {
    private final InMemoryNetwork network;

    /** The address from which this transport dials: the last on which it has listened. The lock of the network guards it. */
    @Nullable
    PeerAddress boundTo;

    /** Creates a transport for a network. */
    public InMemoryTransport(InMemoryNetwork network) {
        this.network = network;
    }

    @Override
    public Endpoint bind(PeerAddress address) throws IOException {
        return network.bind(this, address);
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        return network.connect(this, address);
    }

    /** Does nothing, because no byte leaves the process. */
    @Override
    public void check(PeerAddress address) {}
}
