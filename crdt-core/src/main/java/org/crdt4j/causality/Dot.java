// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Objects;

/**
 * The unique name of an event: the {@code counter}-th event of a replica.
 *
 * @param replica the replica that created the event
 * @param counter the number of the event, from 1
 */
public record Dot(ReplicaId replica, long counter) implements Comparable<Dot> {

    /** Refuses null and counters below 1. */
    public Dot {
        Objects.requireNonNull(replica, "replica");
        if (counter < 1) {
            throw new IllegalArgumentException("a dot's counter starts at 1: " + counter);
        }
    }

    @Override
    public int compareTo(Dot other) {
        int byReplica = replica.compareTo(other.replica);
        return byReplica != 0 ? byReplica : Long.compare(counter, other.counter);
    }

    @Override
    public String toString() {
        return replica + ":" + counter;
    }
}
