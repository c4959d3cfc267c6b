// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.compat.ProtocolLevel;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.SyncRules;

/**
 * The request that an answer is made for.
 *
 * @param since the version of the peer
 * @param beyond the events beyond that version that the peer reports as applied
 * @param list whether dots that are left out must be listed
 * @param protocolLevel the peer's protocol level
 */
record Request(VersionVector since, CausalContext beyond, boolean list, long protocolLevel) {

    Request(VersionVector since, boolean list, long protocolLevel) {
        this(since, CausalContext.empty(), list, protocolLevel);
    }

    static Request of(Message.Pull pull, long protocolLevel, SyncRules rules) {
        CausalContext beyond = pull.beyond();
        return beyond == null || protocolLevel < ProtocolLevel.GAPS
                ? new Request(pull.version(), pull.list(), protocolLevel)
                : new Request(pull.version(), rules.effective(beyond), pull.list(), protocolLevel);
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
