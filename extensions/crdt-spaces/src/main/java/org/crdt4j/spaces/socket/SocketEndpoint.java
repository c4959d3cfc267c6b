// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

/** The server's side of a protocol: bytes in, bytes out. It has no sockets and no timer. Thread-safe. */
public interface SocketEndpoint {

    /**
     * Starts a session for a WebSocket that has just opened. It may block, for example to authenticate. To refuse the client, it closes
     * the connection.
     */
    SocketSession open(Handshake handshake, SocketConnection connection);

    /** Does deferred and periodic work. The web server calls it about ten times a second, from one thread. */
    default void tick() {}
}
