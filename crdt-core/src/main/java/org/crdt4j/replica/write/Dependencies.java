// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.types.TypeRow;
import org.crdt4j.replica.types.TypeRows;

/**
 * Names the events of other replicas for which the push of a transaction waits at a peer. Some types hide a change until the changes that it
 * builds on have arrived, and the peer would show the rest of the transaction meanwhile. Guarded by the replica's lock.
 */
final class Dependencies {

    /* A push also waits for the previous event of its origin on each object, and so for all that earlier transactions have named. The
     * entries of an object are dropped with it. */
    private Map<ObjectEntry<?, ?, ?>, VersionVector> named = Collections.emptyMap();

    /** Adds to the clock of a transaction's row the events on its object that no earlier transaction has named. */
    Message.Row addTo(Message.Row row, ObjectEntry<?, ?, ?> entry, ReplicaId author) {
        VersionVector events = unnamed(entry, author);
        return events.isEmpty()
                ? row
                : new Message.Row(row.name(), row.type(), row.clock().join(events), row.leftOut(), row.content());
    }

    /** Records that a transaction on an object is committed. It must not be applied yet. */
    void commit(ObjectEntry<?, ?, ?> entry, ReplicaId author) {
        VersionVector events = unnamed(entry, author);
        if (!events.isEmpty()) {
            named = OnDemand.map(named, WeakHashMap::new);
            named.merge(entry, events, VersionVector::join);
        }
    }

    private VersionVector unnamed(ObjectEntry<?, ?, ?> entry, ReplicaId author) {
        if (TypeRows.of(entry.crdt()).showing() == TypeRow.Showing.AT_ONCE) {
            return VersionVector.empty();
        }
        VersionVector earlier = named.getOrDefault(entry, VersionVector.empty());
        Map<ReplicaId, Long> events = new HashMap<>();
        entry.clock().vector().forEach((origin, event) -> {
            if (!origin.equals(author) && !earlier.covers(origin, event)) {
                events.put(origin, event);
            }
        });
        return VersionVector.copyOf(events);
    }
}
