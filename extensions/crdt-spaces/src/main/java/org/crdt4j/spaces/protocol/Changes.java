// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The changes of a {@link Frame.State} that are not sent yet. They stay in their arrays, which several answers may share. Not thread-safe. */
public final class Changes {

    private final Deque<byte[]> arrays = new ArrayDeque<>(2);

    /* how much of the first array is sent */
    private int offset;
    private int left;

    Changes() {}

    /** Returns the plain form of some messages, which {@link Frames#unpack} reads. */
    public static Changes of(List<byte[]> messages) {
        Changes changes = new Changes();
        for (byte[] message : messages) {
            changes.add(new Output().count(message.length).toBytes());
            changes.add(message);
        }
        return changes;
    }

    void add(byte[] bytes) {
        left = Math.addExact(left, bytes.length);
        arrays.add(bytes);
    }

    /** Returns the number of bytes that were not taken yet. */
    public int left() {
        return left;
    }

    /** Takes the next bytes, up to some number. */
    public byte[] take(int most) {
        byte[] taken = new byte[Math.min(most, left)];
        int size = 0;
        while (size < taken.length) {
            byte[] first = arrays.element();
            int count = Math.min(first.length - offset, taken.length - size);
            System.arraycopy(first, offset, taken, size, count);
            size += count;
            offset += count;
            if (offset == first.length) {
                arrays.remove();
                offset = 0;
            }
        }
        left -= taken.length;
        return taken;
    }
}
