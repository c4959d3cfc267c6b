// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import org.crdt4j.annotation.InternalApi;

/** The connection to one browser, implemented for a web server. It is never called by two threads at the same time. */
public interface YConnection {

    /** Sends a binary message. Must not block: add it to the socket's queue. */
    void send(byte[] message);

    /** Runs code that sends messages. The connection may write them to the socket in one call. */
    @InternalApi
    default void sendTogether(Runnable sending) {
        sending.run();
    }

    /**
     * Returns whether earlier messages have been written to the socket. While this is false, a slow browser gets no updates; later it gets
     * all missing changes in one update, so no queue builds up here.
     *
     * @return true by default
     */
    default boolean isReady() {
        return true;
    }

    /**
     * Closes the socket.
     *
     * @param code the close code; {@code y-websocket} does not reconnect after 4400 to 4499
     * @param reason the reason, in less than 120 characters
     */
    void close(int code, String reason);
}
