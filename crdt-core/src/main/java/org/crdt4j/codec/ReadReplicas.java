// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.SharedReplicaIds;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.internal.Numbering;
import org.jspecify.annotations.Nullable;

/** The replicas that a message has defined so far, by index, each with the number of its previous dot. */
final class ReadReplicas {

    private static final ReplicaId UNDEFINED = ReplicaId.of(0);
    private static final long[] NONE = {};

    /* most messages have one replica, which needs no table */
    private ReplicaId first = UNDEFINED;
    private long firstCounter;
    private @Nullable Numbering<ReplicaId> others;
    private long[] otherCounters = NONE;
    private int size;

    int size() {
        return size;
    }

    ReplicaId get(int index) {
        return index == 0 || others == null ? first : others.get(index - 1);
    }

    /** Adds a difference to the number of a replica's previous dot, and returns the sum. */
    long advance(int index, long difference) {
        if (index == 0) {
            firstCounter += difference;
            return firstCounter;
        }
        otherCounters[index - 1] += difference;
        return otherCounters[index - 1];
    }

    /** Gives a replica the next index, or refuses it if it already has one. */
    void define(long id, int incarnation) {
        ReplicaId replica = SharedReplicaIds.of(id, incarnation, size);
        if (size == 0) {
            first = replica;
        } else {
            defineOther(replica);
        }
        size++;
    }

    private void defineOther(ReplicaId replica) {
        Numbering<ReplicaId> table = others == null ? new Numbering<>() : others;
        others = table;
        if (replica.equals(first) || table.find(replica) >= 0) {
            throw WireInput.corrupt("replica " + replica + " is defined twice");
        }
        if (table.add(replica) == otherCounters.length) {
            otherCounters = Arrays.copyOf(otherCounters, 2 * size);
        }
    }
}
