// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;

/**
 * The synchronisation of all spaces of a client; see {@link org.crdt4j.spaces.Spaces#sync}. Applications do not implement this interface.
 * Thread-safe.
 */
public interface DeviceSync {

    /**
     * Returns one report for all spaces. Its state is {@code OFFLINE} if there is no connection. Otherwise it is the first of {@code REFUSED},
     * {@code DENIED}, {@code OFFLINE}, {@code SENDING}, {@code RECEIVING} and {@code STORED} that any space has. A denied space counts only
     * while the device has changes for it. Bytes and pieces of work are added up.
     */
    SyncReport report();

    /** Calls a listener with the present report and then with later ones, in order, on a thread of the library. It may skip short-lived ones. */
    Subscription onReport(Consumer<? super SyncReport> listener);

    /**
     * Sends the unsent changes of all spaces, for example before a logout or in a background job. If there are none, it needs no network.
     *
     * @param timeout how long to wait for the server
     * @return a future that completes when the server has stored all changes that the device has now. It fails with a {@link SyncException}
     *     when the time is up, or when all that is left is refused or denied. The changes then stay on the device
     */
    CompletableFuture<Void> sendAll(Duration timeout);

    /** {@return the work that was set aside in any space, oldest first} */
    List<SetAsideWork> setAside();

    /**
     * Returns the present time of the server, as far as the device knows it. Give this time to the events that the app records with the
     * classes of {@code org.crdt4j.events}, since they check an event against it. The call needs no network and does not wait.
     *
     * <p>The result is the clock of the device, corrected by the difference that the client last saw while it was connected. So it can jump in
     * either direction. After a start of the app, a clock that is ahead is corrected only once the client has connected.
     *
     * <p>The default implementation, which no client of the library uses, returns the time of the system.
     *
     * <p>The clock of the device is that of its {@code ClientNetwork}, and not the time of its replicas. Events and
     * operations keep the time that they were given, so a position from the future is replaced only after the device
     * has connected. Other writes from the future get the present time before they are uploaded, which ends the undo
     * steps of their space.
     *
     * <p>A device may call the {@code upkeep} of a feed or of latest values. That drops data only by the time that the
     * server has sent, and only if the user may write. In the feed of a reader, a reply whose parent is missing appears
     * only after the server has called {@code upkeep}.
     */
    default Instant now() {
        return Instant.now();
    }

    /**
     * Lets the store pass to the user of the next token that the server accepts, for example after an account was renamed. Unsent changes are
     * then sent under the name of that user.
     */
    void forgetUser();
}
