// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

/**
 * How a space on a device stands to the server.
 *
 * @param state what is going on
 * @param hasUnsent whether the device has changes that the server has not confirmed. They include {@linkplain SetAsideWork work that
 *     was set aside} while that awaits access
 * @param doneBytes how much of the present upload or download has arrived
 * @param totalBytes its size; 0 if there is none
 * @param reason why the space is offline, refused or denied, for a log; otherwise empty. {@link SyncReport#reason} has its kind
 */
public record SyncStatus(State state, boolean hasUnsent, long doneBytes, long totalBytes, String reason) {

    /** What is going on with a space. */
    public enum State {
        /**
         * The server cannot be reached or cannot serve the space now, the user has to log in, or the device cannot store. It is also the state of
         * a denied space that the device keeps because the server may lack its content. The client keeps trying.
         */
        OFFLINE,

        /** Changes are on their way to the server. */
        SENDING,

        /** The client is asking for changes of others, or receiving them. */
        RECEIVING,

        /** The server has stored all changes made here, and the device has those of the server. */
        STORED,

        /** The server does not take the changes made here. They stay in the space, and the client tries again, until {@link SpaceSync#reset}. */
        REFUSED,

        /** The user may not read the space. */
        DENIED
    }
}
