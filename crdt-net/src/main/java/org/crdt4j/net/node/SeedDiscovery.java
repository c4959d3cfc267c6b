// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;

/**
 * Presents the application's function for seeds as one more host name, which the node looks up and dials like any name with several
 * addresses. So the function runs on a dialing thread, and never twice at the same time.
 */
record SeedDiscovery(Transport carrier, Callable<? extends Collection<String>> function) implements Transport {

    /** The seed that stands for the function. It is only looked up, never dialed. */
    static final PeerAddress SEED = new PeerAddress("the function for seeds", 0);

    @Override
    public List<PeerAddress> lookUp(PeerAddress address) throws IOException {
        if (!address.equals(SEED)) {
            return carrier.lookUp(address);
        }
        Set<PeerAddress> found = new LinkedHashSet<>();
        for (PeerAddress seed : seeds()) {
            try {
                found.addAll(carrier.lookUp(seed));
            } catch (IOException | IllegalStateException e) {
                found.add(seed); // dialing it reports the failure, and the other seeds are still tried
            }
        }
        return List.copyOf(found);
    }

    /* A failure is wrapped, since a ConnectException of a registry must not count as a seed that is down. */
    private List<PeerAddress> seeds() throws IOException {
        try {
            return function.call().stream()
                    .map(String::strip)
                    .map(PeerAddress::parse)
                    .toList();
        } catch (Exception | Error e) {
            throw new IOException(e);
        }
    }

    @Override
    public Endpoint bind(PeerAddress address) throws IOException {
        return carrier.bind(address);
    }

    @Override
    public Connection connect(PeerAddress address, Duration timeout) throws IOException {
        return carrier.connect(address, timeout);
    }

    @Override
    public void check(PeerAddress address) {
        carrier.check(address);
    }
}
