// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.Collection;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectStore;
import org.crdt4j.replica.store.Received;

/** Drops the metadata that all replicas have seen and none needs. */
public final class Compaction {

    private Compaction() {}

    /** Compacts all objects. Does nothing and returns false if this replica has not seen all events that the versions cover. */
    public static boolean run(ObjectStore objects, Received received, Collection<VersionVector> versions) {
        VersionVector stable = received.version();
        for (VersionVector version : versions) {
            if (!received.version().covers(version)) {
                return false;
            }
            stable = stable.meet(received.complete(version));
        }
        for (ObjectEntry<?, ?, ?> entry : objects.all()) {
            objects.compact(entry, stable);
        }
        return true;
    }
}
