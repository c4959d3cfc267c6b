// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.Collection;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;

/** Drops the metadata that all replicas have seen and none needs. */
public final class Compaction {

    private Compaction() {}

    /** Compacts all objects. Does nothing and returns false if this replica has not seen all events that the versions cover. */
    public static boolean run(ReplicaState state, Collection<VersionVector> versions) {
        VersionVector stable = state.version();
        for (VersionVector version : versions) {
            if (!state.version().covers(version)) {
                return false;
            }
            stable = stable.meet(state.received().retirements().complete(version));
        }
        for (ObjectEntry<?, ?, ?> entry : state.objects().all()) {
            state.objects().compact(entry, stable);
        }
        return true;
    }
}
