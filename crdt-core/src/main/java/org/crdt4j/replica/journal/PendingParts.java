// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes of a snapshot that the storage has not taken yet. Large arrays are passed on as they are, since the replica's lock is held. */
final class PendingParts {

    private static final int COPIED_BYTES = 1 << 16;

    private final ByteArrayOutputStream small = new ByteArrayOutputStream();
    private final List<byte[]> arrays = new ArrayList<>();
    private long size;

    /** Adds a part behind its kind and its length. The array must not change any more. */
    void put(byte kind, byte[] part) {
        add(ByteBuffer.allocate(Checkpoint.PART_HEADER_BYTES)
                .put(kind)
                .putInt(part.length)
                .array());
        add(part);
    }

    /** The same for an array that its owner may use again. */
    void putCopy(byte kind, byte[] part) {
        put(kind, part.length > COPIED_BYTES ? part.clone() : part);
    }

    /** Moves all bytes of another to the end of these. */
    void putAll(PendingParts other) {
        other.take().forEach(this::add);
    }

    private void add(byte[] bytes) {
        size += bytes.length;
        if (bytes.length > COPIED_BYTES) {
            flush();
            arrays.add(bytes);
        } else {
            small.writeBytes(bytes);
        }
    }

    private void flush() {
        if (small.size() > 0) {
            arrays.add(small.toByteArray());
            small.reset();
        }
    }

    long size() {
        return size;
    }

    /** Returns all bytes in order, and forgets them. */
    List<byte[]> take() {
        flush();
        List<byte[]> taken = List.copyOf(arrays);
        arrays.clear();
        size = 0;
        return taken;
    }
}
