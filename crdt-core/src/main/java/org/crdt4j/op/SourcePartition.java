// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.LimitExceededException;

/**
 * A partition of an event log, with events at the offsets 0, 1, 2... For replicas it is an origin like another replica, but one that never
 * receives anything.
 *
 * @param topic the name of the log, the same at all consumers. A log that is deleted and created again needs a new name, for instance one
 * that contains the log's own id, and so do logs of different clusters
 * @param partition the number of the partition, from 0
 */
public record SourcePartition(String topic, int partition) implements Comparable<SourcePartition> {

    private static final int MAX_TOPIC = 1_000;

    /** Incarnations from this number on are reserved for partitions. */
    private static final int RESERVED = 1 << 30;

    /**
     * Refuses partitions that are out of range.
     *
     * @param topic the name of the log, at most 1,000 characters
     */
    public SourcePartition {
        Objects.requireNonNull(topic, "topic");
        if (topic.length() > MAX_TOPIC || partition < 0) {
            throw new IllegalArgumentException("a topic has " + MAX_TOPIC
                    + " characters at most and a partition is not negative: " + topic.length() + ", " + partition);
        }
    }

    /**
     * Returns the replica ID of the origin of its events, which is permanent and the same everywhere: the first 94 bits of the SHA-256 of the
     * partition (4 bytes, big-endian) and the topic's UTF-16 units (2 bytes each). 64 of them are the id, and 30 are the lower part of the
     * incarnation, which is at least 2^30.
     *
     * <p>A replica would have to lose its state a billion times to get such an incarnation, so a replica is never mistaken for a partition.
     * Among a million partitions, the probability that any two have the same replica ID is about 3 in 10^17. Takes a microsecond.
     */
    public ReplicaId origin() {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * topic.length());
        bytes.putInt(partition);
        topic.chars().forEach(unit -> bytes.putChar((char) unit));
        ByteBuffer digest = ByteBuffer.wrap(sha256().digest(bytes.array()));
        return new ReplicaId(digest.getLong(), RESERVED | digest.getInt() >>> 2);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /**
     * Returns whether a replica ID is that of a partition.
     *
     * @param origin the origin of an operation
     * @return whether its incarnation is in the range reserved for partitions
     */
    public static boolean isOriginOf(ReplicaId origin) {
        return origin.incarnation() >= RESERVED;
    }

    @Override
    public int compareTo(SourcePartition other) {
        int byTopic = topic.compareTo(other.topic);
        return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return topic + "/" + partition;
    }

    /* returns the format of partitions */
    static WireFormat<SourcePartition> format() {
        return new WireFormat<>() {
            @Override
            public void write(SourcePartition value, WireOutput out) {
                out.writeKey(value.topic);
                out.writeCount(value.partition);
            }

            @Override
            public SourcePartition read(WireInput in) {
                if (!(in.readKey() instanceof String topic)) {
                    throw WireInput.corrupt("a topic that is no text");
                }
                long partition = in.readCount();
                if (topic.length() > MAX_TOPIC || partition > Integer.MAX_VALUE) {
                    throw new LimitExceededException("partition " + partition + " of a topic of " + topic.length()
                            + " characters: more than a partition may have");
                }
                return new SourcePartition(topic, (int) partition);
            }
        };
    }
}
