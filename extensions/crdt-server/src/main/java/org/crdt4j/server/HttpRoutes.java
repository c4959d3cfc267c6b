// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.util.Map;
import java.util.Optional;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.spaces.socket.Handshake;

/** Answers the requests at a server's port that ask for no WebSocket. It is called from several threads at once, and may block. */
@InternalApi
@FunctionalInterface
public interface HttpRoutes {

    /** A response. */
    @InternalApi
    @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
    record Reply(int status, Map<String, String> headers, byte[] body) {}

    /**
     * Answers a request, or leaves it to the server.
     *
     * @param request its path, parameters and headers; a body is not read
     */
    Optional<Reply> answer(String method, Handshake request);
}
