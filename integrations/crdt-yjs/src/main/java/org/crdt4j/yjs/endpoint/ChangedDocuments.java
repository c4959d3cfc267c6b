// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;

/** Gives the application a copy of each document that has changed and been quiet. Thread-safe. */
record ChangedDocuments(Seats seats, String prefix, Consumer<? super YChangedDocument> hook) {

    /** Starts the follower of the documents with the prefix, which all processes share. */
    QuietFollower follow(Duration quiet, Duration longestWait, Duration takeover) {
        return seats.follow(
                new QuietFollower.Plan("editors:" + prefix, prefix, quiet, longestWait, takeover), this::report);
    }

    private void report(String space, Set<String> authors) {
        if (space.length() > prefix.length()) {
            YDocument copy = new YDocument();
            copy.apply(stored(space));
            hook.accept(new YChangedDocument(space.substring(prefix.length()), copy, authors));
        }
    }

    /* The application must not see an edit that is dropped later, so this waits for the commit of what it has read. */
    private byte[] stored(String space) {
        try (Seats.Seat seat = seats.take(space)) {
            if (!seat.isWhole()) {
                throw new IllegalStateException("the document has a stored change that this process cannot apply");
            }
            byte[] content =
                    ReplicatedYDocument.of(seat.replica(), SpaceBackend.OBJECT).read(YDocument::encode);
            seat.confirmation().join();
            return content;
        }
    }
}
