// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;

/**
 * The spaces that the server lists for the user of a client; see {@link org.crdt4j.spaces.Spaces#mySpaces}. The device stores the list, and
 * synchronises each space on it, whether or not the application has used that space. Thread-safe.
 */
public interface SpaceList {

    /** {@return the sorted names that the server has listed last, also while offline} It is empty until the device has got its first list. */
    Optional<Set<String>> names();

    /** Calls a listener with the names as soon as they are known, and whenever they change, on a thread of the library. It may skip short-lived lists. */
    Subscription onChange(Consumer<? super Set<String>> listener);

    /**
     * Asks the server for the list now.
     *
     * @return a future that waits while the client is offline. It fails with an {@link IllegalStateException} if the server does not list
     *     spaces, or if the client is closed first. The content of the spaces may arrive later
     */
    CompletableFuture<Set<String>> refresh();
}
