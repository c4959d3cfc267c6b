// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/** Recently decoded replica IDs, so that all clocks and objects share one instance for each replica. Thread-safe. */
@InternalApi
public final class SharedReplicaIds {

    /* a full table takes 7 MB; only data with half as many replica IDs leads to one */
    private static final int MAX_PLACES = 1 << 18;

    private static final int PROBES = 8;

    /* Any thread may replace any element, or the array: a replica ID is immutable, and a lost one only costs memory. */
    private static volatile @Nullable ReplicaId[] recent = new ReplicaId[256];

    private SharedReplicaIds() {}

    /**
     * Returns a replica ID, usually the same instance as before.
     *
     * @param id the random part
     * @param incarnation the number of the incarnation
     * @param among how many replica IDs the data that is being decoded has so far
     */
    public static ReplicaId of(long id, int incarnation, int among) {
        @Nullable ReplicaId[] table = recent;
        if (among > table.length / 2 && table.length < MAX_PLACES) {
            table = doubled(table);
            recent = table;
        }
        int place = placeOf(table, id, incarnation);
        ReplicaId replica = table[place];
        if (replica == null || replica.id() != id || replica.incarnation() != incarnation) {
            replica = new ReplicaId(id, incarnation);
            table[place] = replica;
        }
        return replica;
    }

    /* the place that has the replica ID, or a free one, or the one to overwrite */
    private static int placeOf(@Nullable ReplicaId[] table, long id, int incarnation) {
        int first = (int) id + incarnation;
        for (int probe = 0; probe < PROBES; probe++) {
            int place = (first + probe) & (table.length - 1);
            ReplicaId there = table[place];
            if (there == null || (there.id() == id && there.incarnation() == incarnation)) {
                return place;
            }
        }
        return first & (table.length - 1);
    }

    private static @Nullable ReplicaId[] doubled(@Nullable ReplicaId[] table) {
        @Nullable ReplicaId[] larger = new ReplicaId[2 * table.length];
        for (ReplicaId replica : table) {
            if (replica != null) {
                larger[placeOf(larger, replica.id(), replica.incarnation())] = replica;
            }
        }
        return larger;
    }
}
