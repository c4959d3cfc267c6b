// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YRequest;

/** The bean that says who may open which document at {@code crdt4j.editors.path}. Needs {@code crdt-yjs}. */
@FunctionalInterface
public interface EditorAccess {

    /**
     * Answers an editor that asks for a document. It may block. A grant without {@link YGrant#validFor} ends with the login of the
     * socket: when its token expires, and after 15 minutes at most. The page then connects again.
     *
     * @param request has the token, and in its handshake the user that the web server, or Spring Security, has authenticated
     */
    YGrant grant(YRequest request);
}
