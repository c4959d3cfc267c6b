// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A web server has answered the request for a WebSocket with an HTTP error. A {@link ClientNetwork} fails its future with it, so that the
 * client can tell a refused login from a missing network.
 */
public final class HandshakeRefusedException extends IOException {

    private static final long serialVersionUID = 1L;

    /** The HTTP status of the answer. */
    private final int status;

    /** Creates the exception with the HTTP status of the answer, and with what the WebSocket library has reported. */
    public HandshakeRefusedException(int status, @Nullable Throwable cause) {
        super("the server answers with HTTP status " + status, cause);
        this.status = status;
    }

    /** {@return the HTTP status of the answer} */
    public int status() {
        return status;
    }
}
