// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

/**
 * The address on which a node listens.
 *
 * @param host a host name or an IP address, without brackets; or {@code name/address}, one of the IP addresses of a host name
 * @param port from 0 to 65535; when listening, 0 lets the system choose
 */
public record PeerAddress(String host, int port) {

    /** Checks the parts. */
    public PeerAddress {
        if (host.isBlank()) {
            throw new IllegalArgumentException("the host is missing; write host:port");
        }
        if (port < 0 || port > 0xFFFF) {
            throw new IllegalArgumentException("port " + port + " is not between 0 and 65535");
        }
    }

    /**
     * Parses {@code host:port}, or {@code [address]:port} for IPv6.
     *
     * @param text the text, as returned by {@link #toString()}
     * @throws IllegalArgumentException if it is neither
     */
    public static PeerAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (host.isEmpty() || (!bracketed && host.contains(":"))) {
            throw new IllegalArgumentException("\"" + text + "\" is not an address; write host:port or [ipv6]:port");
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return new PeerAddress(bracketed ? host.substring(1, host.length() - 1) : host, port);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + text + "\" has no port after its last colon", e);
        }
    }

    /**
     * Returns the host without the name from which it was resolved.
     *
     * @return the IP address if the host is {@code name/address}, else the host as it is
     */
    public String hostToDial() {
        return host.substring(host.indexOf('/') + 1);
    }

    /* Returns the name that was resolved, or the host if there is none. */
    String hostName() {
        int slash = host.indexOf('/');
        return slash > 0 ? host.substring(0, slash) : host;
    }

    @Override
    public String toString() {
        return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
    }
}
