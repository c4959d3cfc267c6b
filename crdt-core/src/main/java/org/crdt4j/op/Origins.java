// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.SplitMix;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that a delivery knows: those with delivered operations, and those named by a pending operation.
 *
 * @param <O> the operations
 */
final class Origins<O> {

    /* Each origin has an index, which waiting operations use to refer to it. A table with one slot for each hash value precedes the map and
     * finds nearly all origins. If replica IDs collide, even on purpose, they displace one another from the slots and are in the map. */

    private static final int FIRST_CAPACITY = 4;

    private final Map<ReplicaId, Origin<O>> known = new HashMap<>();
    private @Nullable Origin<O>[] byIndex = newArray(FIRST_CAPACITY);
    private @Nullable Origin<O>[] places = newArray(8 * FIRST_CAPACITY);

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static <O> @Nullable Origin<O>[] newArray(int length) {
        return new Origin[length];
    }

    /* does not register an unknown origin, since a refused operation must change nothing */
    Origin<O> get(ReplicaId id) {
        int place = place(id);
        Origin<O> usual = places[place];
        if (usual != null && usual.id.equals(id)) {
            return usual;
        }
        Origin<O> origin = known.get(id);
        if (origin == null) {
            return new Origin<>(id);
        }
        places[place] = origin;
        return origin;
    }

    private int place(ReplicaId id) {
        long mixed = (id.id() + id.incarnation()) * SplitMix.GOLDEN;
        return (int) (mixed >>> 32) & places.length - 1;
    }

    /* registers an origin returned by get since the last registration; there must be no other one with its replica ID */
    Origin<O> register(Origin<O> origin) {
        if (origin.index < 0) {
            int index = known.size();
            if (index == byIndex.length) {
                byIndex = Arrays.copyOf(byIndex, 2 * index);
                places = newArray(8 * byIndex.length);
            }
            origin.index = index;
            byIndex[index] = origin;
            known.put(origin.id, origin);
        }
        return origin;
    }

    /* returns a registered origin */
    @SuppressWarnings("NullAway") // indices are assigned consecutively and never released
    Origin<O> at(int index) {
        return byIndex[index];
    }

    /* returns all origins, ascending */
    Collection<Origin<O>> sorted() {
        return new TreeMap<>(known).values();
    }

    VersionVector delivered() {
        Map<ReplicaId, Long> delivered = new HashMap<>();
        known.forEach((id, origin) -> delivered.put(id, origin.delivered));
        return VersionVector.copyOf(delivered);
    }
}
