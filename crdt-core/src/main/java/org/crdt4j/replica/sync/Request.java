// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Capability;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.SyncRules;

/**
 * The request that an answer is made for.
 *
 * @param since the version of the peer
 * @param beyond the events beyond that version that the peer reports as applied
 * @param capabilities what the peer understands
 */
record Request(VersionVector since, CausalContext beyond, Set<Capability> capabilities) {
    Request(VersionVector since, Set<Capability> capabilities) {
        this(since, CausalContext.empty(), capabilities);
    }

    static Request of(Message.Pull pull, Set<Capability> capabilities, SyncRules rules) {
        CausalContext beyond = pull.beyond();
        return beyond == null || !capabilities.contains(Capability.GAPS)
                ? new Request(pull.version(), capabilities)
                : new Request(pull.version(), rules.effective(beyond), capabilities);
    }

    boolean allows(Capability capability) {
        return capabilities.contains(capability);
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
