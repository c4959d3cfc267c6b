// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * The ID of a replica: 64 random bits, and an incarnation that increases whenever the replica may have lost events.
 *
 * <p>Two replicas must never share an ID, and an ID must never be reused after its state was lost: the next {@linkplain
 * #nextIncarnation() incarnation} is a new replica ID. A readable name is kept separately and is never part of the ID. IDs are
 * ordered by id (unsigned), then by incarnation; the order only breaks ties.
 *
 * @param id the random part
 * @param incarnation the number of the incarnation, from 0
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record ReplicaId(long id, int incarnation) implements Comparable<ReplicaId>, Serializable {

    /** Refuses a negative incarnation. */
    public ReplicaId {
        if (incarnation < 0) {
            throw new IllegalArgumentException("incarnation must not be negative: " + incarnation);
        }
    }

    /**
     * Returns the first incarnation of an id.
     *
     * @param id the random part
     */
    public static ReplicaId of(long id) {
        return new ReplicaId(id, 0);
    }

    /** Returns a new replica ID from a cryptographically secure random generator. */
    public static ReplicaId random() {
        return of(new SecureRandom().nextLong());
    }

    /**
     * Returns a replica ID from a given random generator, for tests and simulations.
     *
     * @param random the generator
     */
    public static ReplicaId random(RandomGenerator random) {
        return of(random.nextLong());
    }

    /**
     * Returns the replica ID that this replica has to take after it may have lost state.
     *
     * @return the same id with the next incarnation
     */
    public ReplicaId nextIncarnation() {
        return new ReplicaId(id, Math.addExact(incarnation, 1));
    }

    @Override
    public boolean equals(Object object) {
        return this == object
                || (object instanceof ReplicaId other && id == other.id && incarnation == other.incarnation);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(id) + incarnation;
    }

    @Override
    public int compareTo(ReplicaId other) {
        if (this == other) {
            return 0;
        }
        int byId = Long.compareUnsigned(id, other.id);
        return byId != 0 ? byId : Integer.compare(incarnation, other.incarnation);
    }

    @Override
    public String toString() {
        return Long.toHexString(id) + (incarnation == 0 ? "" : "." + incarnation);
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }

    /** Returns whether this is one of the replica IDs of initial content, whose incarnations are from 2^28 to 2^29 - 1. */
    @InternalApi
    public boolean belongsToInitialContent() {
        return incarnation >> 28 == 1;
    }
}
