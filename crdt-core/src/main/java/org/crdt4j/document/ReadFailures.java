// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.IncompatibleTypeException;

/** Lets the failure of a read name its document. The name of a table's record has the table and the ID. */
@InternalApi
public final class ReadFailures {

    private ReadFailures() {}

    /** Returns an exception of the same class that names a document; the argument if it does so already, or is of another kind. */
    public static RuntimeException named(String document, RuntimeException failure) {
        String quoted = "'" + PrintableText.escape(document) + "'";
        if (document.isEmpty() || String.valueOf(failure.getMessage()).contains(quoted)) {
            return failure;
        }
        String message = "the record " + quoted + " cannot be read: " + failure.getMessage();
        if (failure instanceof IncompatibleTypeException) {
            return new IncompatibleTypeException(message, failure);
        } else if (failure instanceof ArithmeticException) {
            return (RuntimeException) new ArithmeticException(message).initCause(failure);
        }
        return failure.getClass() == IllegalStateException.class
                ? new IllegalStateException(message, failure.getCause())
                : failure;
    }
}
