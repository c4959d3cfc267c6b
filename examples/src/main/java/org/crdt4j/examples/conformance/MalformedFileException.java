// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

/** A file cannot be read, or does not have the format {@code crdt-conformance/1}. */
public final class MalformedFileException extends Exception {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param message the file and the error in it
     */
    public MalformedFileException(String message) {
        super(message);
    }

    MalformedFileException(String message, Exception cause) {
        super(message, cause);
    }
}
