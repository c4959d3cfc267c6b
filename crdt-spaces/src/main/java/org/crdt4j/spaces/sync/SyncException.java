// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import org.crdt4j.annotation.InternalApi;

/** The server has not confirmed changes, and waiting will not help. The futures of {@link SpaceSync} fail with it. */
public final class SyncException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception for a space. */
    @InternalApi
    public SyncException(String space, String reason) {
        super("space '" + space + "' is not synchronised: " + reason);
    }
}
