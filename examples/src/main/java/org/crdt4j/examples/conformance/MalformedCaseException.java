// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

/** A case is invalid. It counts as failed, not as a refused operation. */
public final class MalformedCaseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param message the error in the case
     */
    public MalformedCaseException(String message) {
        super(message);
    }
}
