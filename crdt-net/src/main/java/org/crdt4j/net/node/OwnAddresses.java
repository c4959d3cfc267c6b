// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.net.transport.PeerAddress;

/** Finds the addresses that always lead to this node, unlike that of a load balancer. */
final class OwnAddresses {
    private OwnAddresses() {}

    /** Whether a node with this address listens on all interfaces. */
    static boolean isWildcard(PeerAddress bound) {
        return bound.host().equals("0.0.0.0") || bound.host().equals("::");
    }

    static Set<PeerAddress> of(PeerAddress bound, PeerAddress advertised) {
        Set<PeerAddress> own = new HashSet<>(List.of(bound, advertised));
        if (isWildcard(bound)) {
            hosts().forEach(host -> own.add(new PeerAddress(host, bound.port())));
        }
        return own;
    }

    /** Whether an IP address is that of an interface of this machine. */
    static boolean isOfThisMachine(PeerAddress address) {
        return hosts().contains(address.hostToDial());
    }

    private static List<String> hosts() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(host -> host.getHostAddress().replaceFirst("%.*", ""))
                    .toList();
        } catch (SocketException e) {
            return List.of(); // the node then dials its own address more often than it has to
        }
    }
}
