// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.store;

import org.crdt4j.annotation.InternalApi;

/** A space cannot be loaded from the store, because the spaces that are in use fill the memory. */
@InternalApi
public final class MemoryFullException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public MemoryFullException(String message) {
        super(message);
    }
}
