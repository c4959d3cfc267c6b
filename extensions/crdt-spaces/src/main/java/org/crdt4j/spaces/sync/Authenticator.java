// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.Optional;
import org.crdt4j.spaces.socket.Handshake;

/**
 * Identifies the user of a client. It is called when the client connects, and again at intervals, so a token that expires has to be renewed.
 *
 * @param <U> the application's class for a user
 */
@FunctionalInterface
public interface Authenticator<U> {

    /**
     * Returns the user, or nothing to turn the client away. It is called from several threads. It may block, which delays only that
     * connection.
     *
     * @param token what the client has sent; it is not validated
     * @param handshake the request that opened the WebSocket, with the user that the web server has authenticated, if any
     */
    Optional<U> authenticate(String token, Handshake handshake);
}
