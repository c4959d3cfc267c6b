// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import org.jspecify.annotations.Nullable;

/** The store did not answer, or could not do what was asked: it is unreachable or full, say. A write may have happened or not. */
public final class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with what the database or its driver reported. */
    public StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
