// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.io.IOException;

/** A WebSocket of some web server. */
public interface Wire {

    /** Begins to write a message, without blocking. It is not called again before {@link Link#written}. */
    void write(byte[] message);

    /** Like {@link #write}, when another message follows. The wire may keep this one in a bounded buffer, and write both in one call. */
    default void writeWithNext(byte[] message) {
        write(message);
    }

    /** Sends a ping. It may block. */
    void ping() throws IOException;

    /** Closes the socket, also if the peer reads nothing. It may block. */
    void close(int code, String reason) throws IOException;
}
