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
         * The process could not go on with its copy of the space. That has one of these causes:
         *
         * <ul>
         *   <li>The process did not reach the store for longer than its {@linkplain SpacesBuilder#lease lease}.
         *   <li>The process read the space from a standby that lagged.
         *   <li>A server was storing the upload of a device when the database failed over, and another server may have refused that upload
         *       meanwhile. The other changes of the space may build on the upload, so they are dropped with it. That includes the confirmed
         *       changes which the new primary lacks.
         *   <li>The database was restored without {@code delete from crdt_identity}, and a server noticed that before this process had stored
         *       its first changes of the space.
         *   <li>A restore has lost a deletion of the space.
         *   <li>After a restore, a client has to return to the server's state. That client sets its own changes aside.
         * </ul>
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
        this(dropped(space, describe(reason)), space, reason, copy, false);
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

    /** Reports changes that were dropped together with an upload which another server may have refused. */
    static LostChangesException afterRefusal(String space, boolean includesConfirmed, ReplicaObjects copy) {
        String cause = "this server was storing the upload of a device during a failover or a restore of the database,"
                + " and another server may have refused that upload meanwhile";
        String message = includesConfirmed
                ? ofConfirmed(space, Reason.FENCED, copy).getMessage() + ": " + cause
                : dropped(space, cause);
        return new LostChangesException(message, space, Reason.FENCED, copy, false);
    }

    private static String dropped(String space, String cause) {
        return "unconfirmed changes of space '" + space + "' were dropped: " + cause;
    }

    boolean followsRestore() {
        return followsRestore;
    }

    private static String describe(Reason reason) {
        return switch (reason) {
            case FENCED -> "this process has lost its replica ID";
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
