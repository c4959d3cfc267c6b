// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Warns once if a node listens on the loopback interface, although its settings show that other machines are meant to reach it. It looks
 * only at the text of addresses, since a transport need not use IP. Thread-safe.
 */
final class LoopbackCheck {
    private static final Pattern LOOPBACK = Pattern.compile(
            "127(\\.\\d+){3}|[0:]+:0*1(%.*)?|(?i)(.*[.-])?(localhost6?|loopback)(\\.localdomain6?)?\\.?");
    private static final Pattern NUMERIC = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*");

    /** Debian and Ubuntu give this address to the name of the machine, so {@code InetAddress.getLocalHost()} returns it. */
    private static final String OF_THE_MACHINE = "127.0.1.1";

    private final FormationLog log;
    private final AtomicBoolean isSettled = new AtomicBoolean();

    /** Null unless the node listens on the loopback interface. */
    private volatile @Nullable PeerAddress bound;

    LoopbackCheck(FormationLog log) {
        this.log = log;
    }

    /** Checks the address of a node that has begun to listen. */
    void listensAt(PeerAddress address, NodeSetup setup) {
        PeerAddress advertised = setup.advertised();
        boolean mayHaveProxy = advertised != null && setup.config().listen().port() != 0;
        String host = mayHaveProxy ? "" : resolved(address, setup.transport());
        if (!LOOPBACK.matcher(host).matches()) {
            return;
        }
        bound = address;
        if (address.host().equals(OF_THE_MACHINE)
                || !LOOPBACK.matcher(address.host()).matches()) {
            warn(address, "The name of a machine often leads to " + host + " in its own /etc/hosts");
        } else if (advertised != null && isBeyondLoopback(advertised)) {
            warn(address, "It advertises " + advertised);
        }
    }

    private static String resolved(PeerAddress address, Transport transport) {
        String host = address.host();
        if (NUMERIC.matcher(host).matches() || LOOPBACK.matcher(host).matches()) {
            return host;
        }
        try {
            List<PeerAddress> found = transport.lookUp(address);
            return found.isEmpty() ? host : found.get(0).hostToDial();
        } catch (IOException | RuntimeException e) {
            return host; // the node listens all the same, and only the warning is lost
        }
    }

    /** Checks the addresses to which a seed or the address of a member leads. */
    void dials(List<PeerAddress> found) {
        PeerAddress address = bound;
        if (address == null || isSettled.get()) {
            return;
        }
        found.stream()
                .filter(other -> isBeyondLoopback(other) && !OwnAddresses.isOfThisMachine(other))
                .findFirst()
                .ifPresent(other -> warn(address, "Its cluster has a node at " + other));
    }

    private static boolean isBeyondLoopback(PeerAddress address) {
        String host = address.hostToDial();
        return NUMERIC.matcher(host).matches()
                && !LOOPBACK.matcher(host).matches()
                && !OwnAddresses.isWildcard(address);
    }

    private void warn(PeerAddress address, String evidence) {
        if (isSettled.compareAndSet(false, true)) {
            log.listensOnLoopback(address, evidence);
        }
    }
}
