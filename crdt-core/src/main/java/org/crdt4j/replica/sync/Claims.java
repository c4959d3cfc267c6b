// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.VersionMark;
import org.crdt4j.replica.store.LocalReplicaId;
import org.crdt4j.replica.store.Received;
import org.crdt4j.replica.store.ReplicaSettings;
import org.crdt4j.replica.store.SyncRules;

/** Reads what a peer claims to have seen, and refuses claims that cannot be true. Guarded by the replica's lock. */
final class Claims {

    private static final int MANY_RETIRED = 64;

    private final ReplicaSettings settings;
    private final LocalReplicaId replicaId;
    private final Received received;

    Claims(ReplicaSettings settings, LocalReplicaId replicaId, Received received) {
        this.settings = settings;
        this.replicaId = replicaId;
        this.received = received;
    }

    /** Returns the complete version that a message means. */
    VersionVector seenBy(VersionVector version) {
        VersionVector plain = VersionMark.without(version);
        if (received.retirements().size() > MANY_RETIRED && plain.equals(received.shortVersion())) {
            return received.version(); // so that a cluster at rest spends no time on those that are gone
        }
        return settings.rules().seenBy(plain, received.retirements());
    }

    /** Checks each entry of a version. */
    void check(VersionVector version) {
        version.forEach(this::checkPossible);
        checkOwn(version.get(replicaId.id()));
    }

    /** Checks the clocks and floors of rows. */
    void check(List<Message.Row> rows) {
        rows.forEach(row -> check(row.clock().join(row.floor())));
    }

    /** Refuses an implausible event number. */
    void checkPossible(ReplicaId origin, long event) {
        if (settings.rules().isImpossible(event)) {
            throw new LimitExceededException("event " + event + " of replica " + origin + " is above the limit of "
                    + SyncRules.MAX_EVENTS + ": the sender is faulty or hostile");
        }
    }

    /** Refuses an event number of this replica that it has not reached. */
    void checkOwn(long event) {
        if (settings.rules().isDuplicate(event, replicaId.lastEvent())) {
            throw new DuplicateReplicaException("a peer knows event " + event + " of replica " + replicaId.id()
                    + ", which has made only " + replicaId.lastEvent()
                    + ": another process acts under this replica ID, or this replica lost its state. Stop one of"
                    + " them, and follow the steps after a restore in the manual. If its storage was restored and it has"
                    + " written since, read what it has written, start it with an empty storage, and write that again");
        }
    }
}
