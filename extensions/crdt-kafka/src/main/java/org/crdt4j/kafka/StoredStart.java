// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.OptionalLong;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.ReplicatedOperations;

/**
 * The offset at which the count of a partition began, as the object stores it. A reader in a new group cannot tell an empty object from one
 * that has not arrived yet. If it chooses a second start, the merged object has both, and this class reports that.
 */
final class StoredStart {

    /* The object keeps each number as its position in a log that no topic can be, so every release stores and forwards it. A merge keeps the
     * higher position, so the earliest start is stored as its distance from this number. */
    private static final long BEYOND_ALL_OFFSETS = 1L << 62;

    private final ReplicatedOperations<?, ?, ?> object;
    private final SourcePartition source;
    private final SourcePartition earliest;
    private final SourcePartition latest;
    private final SourcePartition reported;

    StoredStart(ReplicatedOperations<?, ?, ?> object, SourcePartition source) {
        this.object = object;
        this.source = source;
        earliest = noteOf("the earliest start of ");
        latest = noteOf("the latest start of ");
        reported = noteOf("the reported start of ");
    }

    /* Objects have stored these names, so they must not change. A hash stands for the name of the log, which may have the greatest length. */
    private SourcePartition noteOf(String kind) {
        return new SourcePartition(kind + Integer.toHexString(source.topic().hashCode()), source.partition());
    }

    /** Returns the earliest start that a reader has stored. Releases up to 1.4.0 store none. */
    OptionalLong get() {
        long distance = object.position(earliest);
        return distance == 0 ? OptionalLong.empty() : OptionalLong.of(BEYOND_ALL_OFFSETS - distance);
    }

    /** Stores the start that a reader has chosen for an object without counts of the partition. */
    void store(long start) {
        raise(earliest, BEYOND_ALL_OFFSETS - start);
        raise(latest, start);
    }

    /** Throws if the object has a second start that no reader has reported yet. The loss cannot be repaired, so the count then goes on. */
    void check() {
        long second = object.position(latest);
        long first = second == 0 ? 0 : get().orElse(second);
        if (first < second && object.position(reported) < second) {
            raise(reported, second);
            throw new KafkaObjectsException(
                    Reason.DATA_MISSING,
                    "'" + object.name() + "' has begun to count " + source + " twice, at the offsets " + first + " and "
                            + second
                            + ", so the records between them may be missing from its counts. A reader has polled in a new or expired group"
                            + " before its replica had the object: start the gossip node before you poll. The next poll goes on counting");
        }
    }

    private void raise(SourcePartition note, long position) {
        if (object.position(note) < position) {
            object.skip(note, 0, position);
        }
    }
}
