// SPDX-License-Identifier: Apache-2.0
/**
 * What a protocol over WebSockets and a web server need of each other. The protocols of spaces and of Yjs editors are
 * {@link org.crdt4j.spaces.socket.SocketEndpoint}s. The embedded server of {@code crdt-server} and
 * {@link org.crdt4j.spaces.servlet.SocketServlet} serve any of them.
 */
@NullMarked
package org.crdt4j.spaces.socket;

import org.jspecify.annotations.NullMarked;
