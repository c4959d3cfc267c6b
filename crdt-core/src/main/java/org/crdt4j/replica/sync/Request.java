// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.SyncRules;

/**
 * The request that an answer is made for.
 *
 * @param since the version of the peer
 * @param beyond the events beyond that version that the peer reports as applied
 * @param isPulled whether the peer has sent the request, and so can ask for lost messages of the answer
 * @param maySeePast whether the peer may get operations, which have content that later ones have removed
 * @param isScan whether it is for all objects of a range of names
 */
record Request(VersionVector since, CausalContext beyond, boolean isPulled, boolean maySeePast, boolean isScan) {

    static final Request OF_RANGE = new Request(VersionVector.empty(), CausalContext.empty(), false, true, true);

    /** Creates the request of a peer of which only the version is known. */
    Request(VersionVector since, boolean maySeePast) {
        this(since, CausalContext.empty(), false, maySeePast, false);
    }

    static Request of(Message.Pull pull, SyncRules rules) {
        CausalContext beyond = pull.beyond();
        return new Request(
                pull.version(), beyond == null ? CausalContext.empty() : rules.effective(beyond), true, true, false);
    }

    /** Returns the version whose content the row of an object leaves out. For an empty one, an operation-based object gives its state. */
    VersionVector since(ObjectEntry<?, ?, ?> entry) {
        return maySeePast || entry.operations().isEmpty() ? since : VersionVector.empty();
    }

    /** Whether the peer has the latest event of each origin on an object, and so all earlier ones. */
    boolean isMet(ObjectEntry<?, ?, ?> entry) {
        if (beyond.isEmpty() || !entry.isReadable() || !entry.floor().isEmpty()) {
            return false;
        }
        VersionVector clock = entry.clock().vector();
        for (ReplicaId origin : clock.origins()) {
            long latest = clock.get(origin);
            if (!since.covers(origin, latest) && !beyond.covers(origin, latest)) {
                return false;
            }
        }
        return true;
    }
}
