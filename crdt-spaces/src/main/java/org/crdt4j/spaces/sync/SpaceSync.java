// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;

/**
 * The synchronisation of one space of a client; see {@link org.crdt4j.spaces.Space#sync}. A space is synchronised from its first use, also
 * after a restart, whether or not this is called. Thread-safe.
 */
public interface SpaceSync {

    /** {@return how the space stands to the server now} */
    SyncStatus status();

    /** Calls a listener with the present status and then with later ones, in order, on a thread of the library. It may skip short-lived ones. */
    Subscription onStatus(Consumer<? super SyncStatus> listener);

    /**
     * Makes changes, and reports when the server has stored them. {@link org.crdt4j.spaces.Space#confirm} reports when the device has.
     *
     * @param changes changes objects of this space, on the thread that calls it
     * @return a future that waits while the client is offline. It fails with a {@link SyncException} if the changes are refused, or the space
     *     is denied, deleted, reset or closed first
     */
    CompletableFuture<Void> confirm(Runnable changes);

    /** {@return a future that completes when the device and the server both have all that either has now} It fails like that of {@link #confirm}. */
    default CompletableFuture<Void> synced() {
        return confirm(() -> {});
    }

    /**
     * Drops the space on this device, with its unsent changes, and gets it from the server again. It is empty until then.
     *
     * @return the objects as they were, for reading
     */
    ReplicaObjects reset();

    /**
     * Drops the space on this device, with its unsent changes, and stops synchronising it until its next use. The server keeps it.
     *
     * @return the objects as they were, for reading
     */
    ReplicaObjects leave();

    /**
     * Shows the other users of the space that this one is here, and shows them to this one. Joining again only sets the state.
     *
     * @param state see {@link Presence#set}
     * @throws IllegalStateException if the client is present in 256 spaces
     */
    Presence join(Map<String, String> state);
}
