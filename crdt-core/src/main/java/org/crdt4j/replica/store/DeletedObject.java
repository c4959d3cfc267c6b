// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.ReplicaContext;

/** All that is left of a deleted operation-based object. */
record DeletedObject(String name, CrdtType<?, ?, ?> type, long generation, VersionVector clock) {

    static DeletedObject of(ObjectEntry<?, ?, ?> entry) {
        long generation = entry.operations().orElseThrow().generation();
        return new DeletedObject(
                entry.name(), entry.type(), generation, entry.clock().vector());
    }

    /** Creates an entry that equals the one from which this was made. */
    ObjectEntry<?, ?, ?> toEntry(ReplicaContext context) {
        ObjectEntry<?, ?, ?> entry = ObjectEntry.of(name, type, context);
        entry.operations().orElseThrow().begin(generation);
        entry.clock().addAll(CausalContext.of(clock));
        return entry;
    }
}
