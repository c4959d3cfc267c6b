// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.Optional;
import org.crdt4j.spaces.socket.Handshake;

/**
 * Identifies the user of a client. It is called when the client connects, and again at intervals, so a token that expires has to be renewed.
 *
 * <p>A client renews its token on the open socket, but the handshake stays as it was. So if the authenticator reads the principal, a header or a
 * cookie of the handshake, the server closes the socket within 5 seconds after the bearer token of the handshake has expired, and after 15
 * minutes at most. The client connects again with a token from its supplier, and loses no change. An upload that is arriving at the
 * expiry may finish within those 15 minutes.
 *
 * <p>If the authenticator checks the token itself and refuses it, an upload that is arriving starts again. Such a token
 * has to last longer than the upload of one value or transaction.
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
