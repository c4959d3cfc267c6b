// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Objects;
import org.crdt4j.spaces.socket.Handshake;

/** An editor asks for a document. Immutable. */
public final class YRequest {

    private final String document;
    private final String token;
    private final Handshake handshake;
    private volatile boolean isTokenRead;

    private YRequest(String document, String token, Handshake handshake) {
        this.document = Objects.requireNonNull(document, "document");
        this.token = Objects.requireNonNull(token, "token");
        this.handshake = Objects.requireNonNull(handshake, "handshake");
    }

    /** Creates a request, for a test of an access function. */
    public static YRequest of(String document, String token, Handshake handshake) {
        return new YRequest(document, token, handshake);
    }

    /** {@return the name of the document, as the page gives it to its provider} */
    public String document() {
        return document;
    }

    /** {@return the token of a Hocuspocus provider, or else the parameter {@code token} of the address; empty if there is none} */
    public String token() {
        isTokenRead = true;
        return token;
    }

    /** Returns whether the access function has read a token, so that its answer may depend on more than the handshake. */
    boolean hasShownAToken() {
        return isTokenRead && !token.isEmpty();
    }

    /** {@return the HTTP request of the socket, with its cookies and the user that the web server has authenticated} */
    public Handshake handshake() {
        return handshake;
    }

    /** Leaves the token out. */
    @Override
    public String toString() {
        return "YRequest[" + document + "]";
    }
}
