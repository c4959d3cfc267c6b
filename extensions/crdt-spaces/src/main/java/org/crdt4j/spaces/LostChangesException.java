// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import org.crdt4j.replica.ReplicaObjects;

/**
 * Changes of a space were dropped before they were confirmed. The futures of {@link Space#confirm} fail with it, and {@link
 * SpacesBuilder#onLost} gets it. The last commit may have reached the store all the same, so look before you repeat a change.
 *
 * <p>{@code onLost} also gets it if a failover or a restore has lost confirmed changes of a loaded space that cannot be stored again. The
 * message then says so.
 */
public final class LostChangesException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why changes were dropped. */
    public enum Reason {
        /**
         * The process could not go on under its identity: it did not reach the store for longer than its {@linkplain SpacesBuilder#lease
         * lease}, or it read the space from a standby that lagged. A restore that has lost a deletion of the space is reported in this way too.
         * So is a restore after which a client has to return to the server's state. That client sets its own changes aside.
         */
        FENCED,

        /** The space was deleted. */
        DELETED,

        /**
         * The user of a client may no longer read the space. The client sets the changes aside, and sends them when the user may write again, so
         * do not repeat them.
         */
        REVOKED,

        /** The spaces were closed before the store confirmed the changes. */
        CLOSED
    }

    /** The name of the space. */
    private final String space;

    /** Why the changes were dropped. */
    private final Reason reason;

    private final transient ReplicaObjects copy;

    /** Whether a client has returned to the state of a server whose database was restored. */
    private final boolean followsRestore;

    LostChangesException(String space, Reason reason, ReplicaObjects copy) {
        this(
                "unconfirmed changes of space '" + space + "' were dropped: " + describe(reason),
                space,
                reason,
                copy,
                false);
    }

    private LostChangesException(
            String message, String space, Reason reason, ReplicaObjects copy, boolean followsRestore) {
        super(message, null, true, false);
        this.space = space;
        this.reason = reason;
        this.copy = copy;
        this.followsRestore = followsRestore;
    }

    /** Reports that a client has returned to the state of a server whose database was restored. */
    static LostChangesException afterRestore(String space, ReplicaObjects copy) {
        String message = "space '" + space + "' has returned to the state of the server, whose database was restored."
                + " If this device has made changes that the server lacks, they are kept: see sync().setAside()";
        return new LostChangesException(message, space, Reason.FENCED, copy, true);
    }

    /** Reports confirmed changes that the database has lost, and that this process cannot store again. */
    static LostChangesException ofConfirmed(String space, Reason reason, ReplicaObjects copy) {
        String message =
                "confirmed changes of space '" + space + "' were lost in a failover or a restore of the database."
                        + " This process cannot store them again, so they were dropped, together with any unconfirmed ones";
        return new LostChangesException(message, space, reason, copy, false);
    }

    boolean followsRestore() {
        return followsRestore;
    }

    private static String describe(Reason reason) {
        return switch (reason) {
            case FENCED -> "this process has lost its identity";
            case DELETED -> "the space was deleted";
            case REVOKED -> "the user may no longer read the space";
            case CLOSED -> "the store did not confirm them before the spaces were closed";
        };
    }

    /** {@return the name of the space} */
    public String space() {
        return space;
    }

    /** {@return why the changes were dropped} */
    public Reason reason() {
        return reason;
    }

    /** {@return the objects of the space as they were here, with the dropped changes} They are for reading, and are not serialized. */
    public ReplicaObjects copy() {
        return copy;
    }
}
