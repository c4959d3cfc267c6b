// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.transport;

import java.io.IOException;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/** Thrown when one end of a connection refuses the other, before or instead of reading its messages. */
public final class AuthenticationException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The reason under which the refusal is counted. */
    private final RejectReason reason;

    /** Whether the other end refused. */
    private final boolean byPeer;

    private AuthenticationException(
            RejectReason reason, boolean byPeer, @Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.byPeer = byPeer;
    }

    /**
     * Creates the exception for a refusal by this end.
     *
     * @param reason the reason under which it is counted
     * @param message what is wrong
     * @param cause the cause, or null
     */
    public static AuthenticationException here(
            RejectReason reason, @Nullable String message, @Nullable Throwable cause) {
        return new AuthenticationException(reason, false, message, cause);
    }

    /**
     * Creates the exception for a refusal by the other end.
     *
     * @param reason the reason under which it is counted
     * @param message the reason that the other end gave
     * @param cause the cause, or null
     */
    public static AuthenticationException there(
            RejectReason reason, @Nullable String message, @Nullable Throwable cause) {
        return new AuthenticationException(reason, true, message, cause);
    }

    /** Returns the reason under which the refusal is counted. */
    public RejectReason reason() {
        return reason;
    }

    /**
     * Returns which end refused.
     *
     * @return true if the other end did
     */
    public boolean isByPeer() {
        return byPeer;
    }
}
