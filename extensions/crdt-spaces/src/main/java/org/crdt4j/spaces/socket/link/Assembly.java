// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.socket.link;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.crdt4j.spaces.socket.SocketSession;

/** Collects the parts of a message. It takes memory as bytes arrive, never for a size that a client only announces. Not thread-safe. */
final class Assembly {

    /** What a message may take although other sockets have used up the shared memory. */
    private static final int FREE_BYTES = 64 << 10;

    private static final byte[] EMPTY = new byte[0];

    private final Links memory;
    private byte[] bytes = EMPTY;
    private int size;
    private int reserved;

    Assembly(Links memory) {
        this.memory = memory;
    }

    int size() {
        return size;
    }

    /** Adds a part, or returns false if there is no memory for it. */
    boolean add(ByteBuffer part, int limit, SocketSession sender) {
        int needed = size + part.remaining();
        if (needed > bytes.length) {
            int capacity = (int) Math.max(needed, Math.min(limit, 2L * bytes.length));
            if (capacity > FREE_BYTES) {
                if (!memory.reserve(reserved, capacity, sender.mayWrite())) {
                    return false;
                }
                reserved = capacity;
            }
            bytes = Arrays.copyOf(bytes, capacity);
        }
        part.get(bytes, size, part.remaining());
        size = needed;
        return true;
    }

    /** Returns the message. Its memory counts until {@link #clear}. */
    byte[] message() {
        if (size < bytes.length) {
            bytes = Arrays.copyOf(bytes, size);
        }
        return bytes;
    }

    void clear() {
        memory.release(detach());
    }

    /** Begins the next message, and returns the shared memory of this one, which the caller has to release. */
    int detach() {
        int taken = reserved;
        bytes = EMPTY;
        size = 0;
        reserved = 0;
        return taken;
    }
}
