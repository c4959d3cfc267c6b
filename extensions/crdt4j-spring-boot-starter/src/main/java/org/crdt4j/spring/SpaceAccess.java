// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.security.Principal;
import java.util.Optional;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.sync.Access;

/**
 * The bean that says what clients may do at {@code crdt4j.spaces.endpoint.path}.
 *
 * <p>With a form login, an open socket keeps the HTTP session alive, and Tomcat closes the socket at a logout. With Spring Session, a logout
 * takes effect within about 5 seconds, and the page needs a periodic request if its session times out sooner than after 15 minutes.
 */
@FunctionalInterface
public interface SpaceAccess {

    /** Returns what a user may do with the space of a name. It is asked for each request and answer, from several threads, so keep it fast. */
    Access of(Principal user, String space);

    /**
     * Returns who is at a client, or nothing to turn it away. By default this is the user that the web server, or Spring Security, has
     * authenticated when the socket was opened. The socket is then closed when that user's token expires, and after 15 minutes at most, and
     * the client connects again. Override this method to check the token yourself; it is asked about again every minute.
     */
    default Optional<Principal> authenticate(String token, Handshake handshake) {
        return handshake.principal();
    }
}
