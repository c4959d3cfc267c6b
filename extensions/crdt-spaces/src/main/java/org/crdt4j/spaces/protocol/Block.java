// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** A stretch of a large download. A client that has it from a broken download need not get it again. */
@SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
public record Block(Key key, byte[] data) {

    /** The most bytes of a block. */
    public static final int MAX_BYTES = 32 << 10;

    /** The first 128 bits of the SHA-256 of a block. */
    public record Key(long high, long low) implements Comparable<Key> {

        /** The size of a key in a frame. */
        public static final int BYTES = 2 * Long.BYTES;

        /* A client chooses the keys that it shows. With an order, equal hash codes do not slow down a map. */
        @Override
        public int compareTo(Key other) {
            return high == other.high ? Long.compare(low, other.low) : Long.compare(high, other.high);
        }
    }

    /** Returns the block with some bytes. */
    public static Block of(byte[] data) {
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(data));
            return new Block(new Key(hash.getLong(), hash.getLong()), data);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
