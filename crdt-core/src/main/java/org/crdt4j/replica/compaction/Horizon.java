// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.Stability;

/**
 * How far the replicas have come, as a value that can be compared; see {@link Stability}.
 *
 * @param seenByAll the events that every known replica has
 * @param seenByActive the events that all have but those that are left out
 * @param leftOut the replicas that are left out
 * @param reporting the replicas that have themselves confirmed that they have {@code seenByActive}
 */
record Horizon(VersionVector seenByAll, VersionVector seenByActive, Set<ReplicaId> leftOut, Set<ReplicaId> reporting) {

    /** Returns the horizon of a replica whose peers do not report, such as a space: they count as having all events. */
    static Horizon assumed(VersionVector version) {
        return new Horizon(version, version, Set.of(), Set.of());
    }

    /** Returns the horizon for forgetting the traces of old events. */
    Horizon until(VersionVector old, boolean isByAgeAlone) {
        return new Horizon(seenByAll.meet(old), old, isByAgeAlone ? Set.of() : leftOut, Set.of());
    }

    Stability stability() {
        return Stability.of(seenByAll, seenByActive, leftOut::contains);
    }
}
