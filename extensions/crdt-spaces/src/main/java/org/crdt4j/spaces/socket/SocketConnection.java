// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import org.crdt4j.annotation.InternalApi;

/** The sending side of one WebSocket. Thread-safe; no method blocks or calls the session. */
public interface SocketConnection {

    /** Queues a binary message, which the caller must not change afterwards. Does nothing once the connection is closing. */
    void send(byte[] message);

    /** Runs code that sends messages and does not block. The connection may write them to the socket in one call. */
    @InternalApi
    default void sendTogether(Runnable sending) {
        sending.run();
    }

    /** Returns how many queued bytes the socket has not taken yet. An endpoint holds back while a slow client lets them pile up. */
    long queuedBytes();

    /** Closes the socket after the queued messages. A reason of more than 120 bytes is cut. */
    void close(int code, String reason);
}
