// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.error;

/**
 * Thrown if two replicas use the same identity, or if a replica has lost events that it had already sent, as with a restored backup. The
 * message says what to do.
 */
public final class DuplicateReplicaException extends CrdtException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what was refused and what to do about it
     */
    public DuplicateReplicaException(String message) {
        super(message);
    }
}
