// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive changes of one writer in one record, each prefixed by its length in two bytes. A
 * record costs Kafka's clients about as much as a change costs a replica. Not thread-safe.
 */
final class Pack {

    /** Fits into a batch of the producer's default size. */
    static final int MAX_BYTES = 15_000;

    private @Nullable ByteBuffer bytes;
    private long last;

    boolean isEmpty() {
        return bytes == null;
    }

    boolean hasRoomFor(byte[] message) {
        return Short.BYTES + message.length <= (bytes == null ? MAX_BYTES : bytes.remaining());
    }

    void add(byte[] message, long event) {
        if (bytes == null) {
            bytes = ByteBuffer.allocate(MAX_BYTES);
        }
        bytes.putShort((short) message.length).put(message);
        last = event;
    }

    /** Returns the last event number of the last change. */
    long last() {
        return last;
    }

    /** Empties the pack and returns the value of its record. */
    byte[] take() {
        byte[] value = bytes == null ? new byte[0] : Arrays.copyOf(bytes.array(), bytes.position());
        bytes = null;
        return value;
    }

    /** Returns the number of messages in a record's value. */
    static int count(byte[] value) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        int count = 0;
        for (int at = 0; at + Short.BYTES < value.length; at += Short.BYTES + Short.toUnsignedInt(bytes.getShort(at))) {
            count++;
        }
        return count;
    }

    /** Returns the messages in a record's value, or null if it is malformed. */
    static @Nullable List<byte[]> split(byte[] value) {
        List<byte[]> messages = new ArrayList<>();
        ByteBuffer rest = ByteBuffer.wrap(value);
        while (rest.hasRemaining()) {
            int length = rest.remaining() < Short.BYTES ? -1 : rest.getShort();
            if (length <= 0 || length > rest.remaining()) {
                return null;
            }
            byte[] message = new byte[length];
            rest.get(message);
            messages.add(message);
        }
        return messages;
    }
}
