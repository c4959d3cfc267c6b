// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

/** Takes the messages of one WebSocket. The web server calls it from one thread at a time. */
public interface SocketSession {

    /** Returns the size limit for the next message. A larger one closes the socket with the code 1009. */
    int maxMessageBytes();

    /** Returns whether the client may write. Large messages of other clients are refused once half of the memory for messages is in use. */
    default boolean mayWrite() {
        return true;
    }

    /**
     * Returns whether handling a message may take long, for example because it calls the application. The embedded server handles such
     * messages on other threads, so that they delay no other socket.
     */
    default boolean isSlow(byte[] message) {
        return false;
    }

    /**
     * Handles a binary message. While it blocks, nothing more is read from this socket. The work may go on after the call; the endpoint limits
     * the memory of such work itself.
     *
     * <p>If your web framework delivers ping and pong frames, as Spring WebFlux does, ignore them: neither pass them to this method nor close
     * the socket. A device sends pongs without being asked, so it would lose its connection every few seconds.
     */
    void receive(byte[] message);

    /** Ends the session. It is the last call, whichever side has closed the socket, and is never made from within a call of the connection. */
    void closed();
}
