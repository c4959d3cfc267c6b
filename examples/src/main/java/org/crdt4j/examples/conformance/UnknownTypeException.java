// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

/** A case needs a type that has no adapter. The case is skipped. */
public final class UnknownTypeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param message the name of the type
     */
    public UnknownTypeException(String message) {
        super(message);
    }
}
