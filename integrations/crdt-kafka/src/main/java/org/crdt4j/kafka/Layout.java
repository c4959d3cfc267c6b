// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Where everything is.
 *
 * @param name how the names of the topics begin
 * @param shards over how many partitions the objects are spread
 * @param together gives the part of an object's name that decides about its shard
 * @param patience how long to wait for brokers
 */
record Layout(String name, int shards, UnaryOperator<String> together, Duration patience) {

    String changes() {
        return name + ".changes";
    }

    String states() {
        return name + ".states";
    }

    /** The partition of an object. The hash is part of the format: with another one, objects would not be found again. */
    int partitionOf(String object) {
        int hash = together.apply(object).hashCode(); // the same in every release of Java, and kept by the string
        hash = (hash ^ hash >>> 16)
                * 0x85ebca6b; // the finalizer of MurmurHash3, since similar names have similar hashes
        hash = (hash ^ hash >>> 13) * 0xc2b2ae35;
        return Math.floorMod(hash ^ hash >>> 16, shards);
    }

    /** A number for a name, the same after a restart. */
    static long numberOf(String instance) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(instance.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(hash).getLong();
        } catch (NoSuchAlgorithmException missing) { // every JDK has it
            throw new IllegalStateException(missing);
        }
    }
}
