// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Topic names and the mapping of objects to partitions.
 *
 * @param name the prefix of the topic names
 * @param shards the number of partitions in use
 * @param together returns the part of an object's name that selects its shard
 * @param timeout how long to wait for brokers
 * @param topicIds a hash of the ids that the brokers gave both topics, which a copy of them does not have; 0 if they are not known
 */
record TopicLayout(String name, int shards, UnaryOperator<String> together, Duration timeout, long topicIds) {

    TopicLayout withTopicIds(long ids) {
        return new TopicLayout(name, shards, together, timeout, ids);
    }

    String changes() {
        return name + ".changes";
    }

    String states() {
        return name + ".states";
    }

    /** Returns the partition of an object. The hash is part of the stored format and must never change. */
    int partitionOf(String object) {
        int hash = together.apply(object).hashCode(); // specified by Java, and cached by the string
        hash = (hash ^ hash >>> 16)
                * 0x85ebca6b; // the finalizer of MurmurHash3, since similar names have similar hashes
        hash = (hash ^ hash >>> 13) * 0xc2b2ae35;
        return Math.floorMod(hash ^ hash >>> 16, shards);
    }

    /** Returns whether this layout puts an object into a partition. */
    boolean belongsTo(int partition, String object) {
        try {
            return partitionOf(object) == partition;
        } catch (RuntimeException unexpectedName) { // by the application's function
            return false;
        }
    }

    /** Returns a stable hash of an instance name. */
    static long hashOf(String instance) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(instance.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(hash).getLong();
        } catch (NoSuchAlgorithmException missing) { // every JDK has it
            throw new IllegalStateException(missing);
        }
    }
}
