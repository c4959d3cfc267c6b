// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.error.CorruptDataException;

/** The bytes of a change or a snapshot in a store: the format number 1, then messages of a replica, each after its length as a count. */
public final class Entries {

    private static final byte FORMAT = 1;
    private static final int LONGEST_COUNT = 5;

    private Entries() {}

    public static byte[] pack(List<byte[]> messages) {
        int size = 1;
        for (byte[] message : messages) {
            int bits = Integer.SIZE - Integer.numberOfLeadingZeros(message.length | 1);
            size = Math.addExact(size, (bits + 6) / 7 + message.length);
        }
        ByteBuffer data = ByteBuffer.allocate(size).put(FORMAT);
        for (byte[] message : messages) {
            int rest = message.length;
            for (; rest >= 0x80; rest >>>= 7) {
                data.put((byte) (rest | 0x80));
            }
            data.put((byte) rest).put(message);
        }
        return data.array();
    }

    public static List<byte[]> unpack(byte[] data) {
        ByteBuffer rest = ByteBuffer.wrap(data);
        if (!rest.hasRemaining() || rest.get() != FORMAT) {
            throw new CorruptDataException("an entry is damaged, or was written by a newer version of crdt4j");
        }
        List<byte[]> messages = new ArrayList<>();
        while (rest.hasRemaining()) {
            byte[] message = new byte[length(rest)];
            rest.get(message);
            messages.add(message);
        }
        return messages;
    }

    private static int length(ByteBuffer rest) {
        long length = 0;
        for (int index = 0; index < LONGEST_COUNT && rest.hasRemaining(); index++) {
            byte next = rest.get();
            length |= (next & 0x7FL) << (7 * index);
            if (next >= 0 && length > 0 && length <= rest.remaining()) {
                return (int) length;
            } else if (next >= 0) {
                break;
            }
        }
        throw new CorruptDataException("an entry is damaged or cut off");
    }
}
