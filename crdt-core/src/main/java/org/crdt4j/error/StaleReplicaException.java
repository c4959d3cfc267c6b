// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.error;

/**
 * Thrown if a retired replica has returned, which has to take a new replica ID. A tree or another operation-based object
 * also throws it if it was compacted too early, and so cannot apply an operation, a state or an event of a log.
 */
public final class StaleReplicaException extends CrdtException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what was refused and what to do about it
     */
    public StaleReplicaException(String message) {
        super(message);
    }
}
