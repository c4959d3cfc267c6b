// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.deletion.DeletionRecord;

/** Where the document of a room is kept, and how the room reaches those of other processes. Thread-safe. */
interface DocumentBackend {

    /** Returns a handle that follows the name to the next document after a deletion. */
    ReplicatedYDocument named();

    /** Returns whether the document has what is stored elsewhere. Until then no browser is told that it is synchronised. */
    boolean isLoaded();

    /** Returns whether the application has yet to give the document its first content. An edit would take the place of that. */
    default boolean awaitsFirstContent() {
        return false;
    }

    /** Reads what other processes have stored, so that a further editor gets nothing that they have deleted. This may wait for the store. */
    default void refresh() {}

    /** Notes that a further editor has entered the room, before that editor is synchronised. */
    default void openedAgain() {}

    /** Returns how often the space around the document was deleted. */
    int deletions();

    /** Returns what is recorded of the deleted documents of this name. This may wait for the store. */
    DeletionRecord deletionRecord();

    /** Returns whether the name is closed to editors, because a deletion could leave no record. This may wait for the store. */
    default boolean isNameClosed() {
        return false;
    }

    /** Returns whether a deletion can arrive before its record. */
    default boolean mayGetRecordLate() {
        return false;
    }

    /** Returns the close code for the browsers once this backend can store nothing more; 0 until then. */
    int closeCode();

    /** Asks for first content. The room calls this once, when it has chosen its generation of the document and hears of its deletion. */
    default void begin() {}

    /** Returns whether the memory that all open documents share allows this one to grow. */
    default boolean hasRoom() {
        return true;
    }

    /** Applies the update of a user to a handle of the document. */
    void apply(ReplicatedYDocument document, byte[] update, String author);

    /** Returns a future that completes when all that was applied or read so far is stored. */
    CompletableFuture<Void> stored();

    /** Registers the listener for the states of clients at other processes. */
    Subscription onPresence(Consumer<Map<Long, ClientState>> listener);

    /** Sends the states of this process's clients to the others, at once or a moment later. */
    void share(Map<Long, ClientState> news);

    /** Asks the other processes for {@link Renewals}, if there is a way to. */
    default void askForRenewal() {}

    /** Does what is due. */
    void resume();

    /** Sends the last states, and lets the document be unloaded. */
    void close();
}
