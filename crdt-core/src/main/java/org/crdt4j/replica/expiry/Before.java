// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/**
 * An object as it was before a peer's content was joined into it.
 *
 * @param store its store; null if the replica did not have the object
 * @param clock its clock
 * @param received the other events that were reflected on it: the replica's version and the object's floor
 * @param isRecovered whether the join was replayed from the journal
 */
record Before(@Nullable DotStore<?> store, VersionVector clock, VersionVector received, boolean isRecovered) {

    /** Stands for an object of which no earlier state is known. */
    static final Before UNKNOWN = new Before(null, VersionVector.empty(), VersionVector.empty(), false);

    VersionVector reflected() {
        return clock.join(received);
    }

    boolean reflects(Note note) {
        return clock.covers(note.event()) || received.covers(note.event());
    }
}
