// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.Objects;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * The unique name of an event: the {@code counter}-th event of a replica.
 *
 * @param replica the replica that created the event
 * @param counter the number of the event, from 1
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record Dot(ReplicaId replica, long counter) implements Comparable<Dot>, Serializable {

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

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
