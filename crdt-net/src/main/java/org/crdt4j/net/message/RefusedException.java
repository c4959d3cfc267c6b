// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import org.crdt4j.net.reason.RejectReason;

/** Thrown when the bytes of a peer are invalid. The connection from which they came must be closed. */
public final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final RejectReason reason;

    /**
     * Creates the exception.
     *
     * @param reason the reason under which the refusal is counted
     * @param message what is invalid
     */
    public RefusedException(RejectReason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns the reason under which the refusal is counted. */
    public RejectReason reason() {
        return reason;
    }

    /** Returns the refusal of a node before 1.0.0. */
    public static RefusedException ofUnsupportedRelease() {
        return new RefusedException(
                RejectReason.WRONG_VERSION,
                "the other node runs a release of crdt4j before 1.0.0. Upgrade all nodes to 1.4.0 first, and only then to this release");
    }
}
