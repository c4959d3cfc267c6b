// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import org.crdt4j.annotation.InternalApi;

/** The server has not confirmed changes, and waiting will not help. The futures of {@link SpaceSync} fail with it. */
public final class SyncException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why the space is not synchronised. */
    private final SyncReason reason;

    /** Whether the change is certain never to be sent. An exception that an earlier release has serialised reads as false. */
    private final boolean isNeverSent;

    /** Creates an exception for a space, with a reason of the kind {@link SyncReason.Kind#OTHER}. */
    @InternalApi
    public SyncException(String space, String reason) {
        this(space, new SyncReason(SyncReason.Kind.OTHER, String.valueOf(reason)));
    }

    /** Creates an exception for a space, whose changes may still be sent. */
    @InternalApi
    public SyncException(String space, SyncReason reason) {
        this(space, reason, true);
    }

    /** Creates an exception for a space. */
    @InternalApi
    public SyncException(String space, SyncReason reason, boolean mayStillBeSent) {
        super("space '" + space + "' is not synchronised: " + reason.message());
        this.reason = reason;
        isNeverSent = !mayStillBeSent;
    }

    /** Creates an exception that concerns all spaces of a device. */
    @InternalApi
    public SyncException(SyncReason reason) {
        super("the spaces are not synchronised: " + reason.message());
        this.reason = reason;
        isNeverSent = false;
    }

    /** {@return why the space is not synchronised} */
    public SyncReason reason() {
        return reason;
    }

    /**
     * Tells whether the change may reach the server in spite of this failure. True means that the device keeps the change and sends it by itself
     * when it can, or that the server may have it already. The application must not repeat the change then, since it could count twice.
     *
     * <p>False means that the change is never sent: a rule has refused it, the space was reset or deleted, or the device has not stored it. A
     * rule judges each transaction by itself, so the result is true if it has refused only some of those that the code has made.
     *
     * @return false only if it is certain that the change is never sent
     */
    public boolean mayStillBeSent() {
        return !isNeverSent;
    }
}
