// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import org.crdt4j.annotation.InternalApi;

/** The server has not confirmed changes, and waiting will not help. The futures of {@link SpaceSync} fail with it. */
public final class SyncException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why the space is not synchronised. */
    private final SyncReason reason;

    /** Creates an exception for a space, with a reason of the kind {@link SyncReason.Kind#OTHER}. */
    @InternalApi
    public SyncException(String space, String reason) {
        this(space, new SyncReason(SyncReason.Kind.OTHER, String.valueOf(reason)));
    }

    /** Creates an exception for a space. */
    @InternalApi
    public SyncException(String space, SyncReason reason) {
        super("space '" + space + "' is not synchronised: " + reason.message());
        this.reason = reason;
    }

    /** Creates an exception that concerns all spaces of a device. */
    @InternalApi
    public SyncException(SyncReason reason) {
        super("the spaces are not synchronised: " + reason.message());
        this.reason = reason;
    }

    /** {@return why the space is not synchronised} */
    public SyncReason reason() {
        return reason;
    }
}
