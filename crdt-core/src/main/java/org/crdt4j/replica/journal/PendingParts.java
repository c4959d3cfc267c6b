// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes of a snapshot that are not yet written to the storage. Large arrays are passed on without copying, since the replica's lock is held. */
final class PendingParts {

    private static final int COPIED_BYTES = 1 << 16;

    private final ByteArrayOutputStream small = new ByteArrayOutputStream();
    private final List<byte[]> arrays = new ArrayList<>();
    private long size;

    /** Adds a part after its kind and length. The array must not change afterwards. */
    void put(byte kind, byte[] part) {
        add(ByteBuffer.allocate(Checkpoint.PART_HEADER_BYTES)
                .put(kind)
                .putInt(part.length)
                .array());
        add(part);
    }

    /** Like {@link #put}, for an array that its owner may reuse. */
    void putCopy(byte kind, byte[] part) {
        put(kind, part.length > COPIED_BYTES ? part.clone() : part);
    }

    /** Moves all bytes of another instance to the end of this one. */
    void putAll(PendingParts other) {
        other.take().forEach(this::add);
    }

    private void add(byte[] bytes) {
        size += bytes.length;
        if (bytes.length > COPIED_BYTES) {
            flush();
            arrays.add(bytes);
        } else {
            small.write(bytes, 0, bytes.length);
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

    /** Removes and returns all bytes, in order. */
    List<byte[]> take() {
        flush();
        List<byte[]> taken = List.copyOf(arrays);
        arrays.clear();
        size = 0;
        return taken;
    }
}
