// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.threads.Workers;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;

/** The documents of {@link YEditors}, by the names that pages use. Thread-safe. */
interface DocumentSource {

    Rooms rooms();

    ReplicatedYDocument document(String name);

    /** Returns whether a name has the record of a deletion, or is closed for lack of one. */
    boolean wasDeleted(String name);

    /** Removes the record of the deleted documents of a name, and opens the name if it is closed. */
    void forgetDeletions(String name);

    /** Sends a stateless message to the other processes, if that is possible. */
    default void broadcast(String name, String text) {}

    /** Returns all that is stored of a document as one update; empty if it does not exist. */
    default Optional<byte[]> stored(String name) {
        return document(name).read(DocumentSource::encodeIfWritten);
    }

    static Optional<byte[]> encodeIfWritten(YDocument document) {
        return FirstContent.isUnwritten(document) ? Optional.empty() : Optional.of(document.encode());
    }

    /** Starts the hooks that need a store. The builder lets only spaces have them. */
    default void start(Hooks.Settings hooks, Workers threads) {}

    /** Begins to exchange changes of access with the other servers. The caller closes the result. */
    AccessRequests accessRequests(Workers threads, Consumer<Set<String>> listener);

    /** Returns the follower that calls the hook for changed documents, if there is one. */
    default Optional<QuietFollower> follower() {
        return Optional.empty();
    }

    default void close() {}
}
