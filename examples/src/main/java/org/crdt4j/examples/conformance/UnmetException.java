// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

/** An expectation of a step is not met. */
final class UnmetException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnmetException(String message) {
        super(message);
    }
}
