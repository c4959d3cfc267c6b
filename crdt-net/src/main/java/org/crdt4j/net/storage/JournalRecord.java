// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The binary format of a journal: a header, followed by records. */
final class JournalRecord {

    /* A record is: the length of the content (4 bytes), a checksum (4), the offset up to which the file had been forced when it
     * was written (8), the content. The checksum covers the other three fields and the offset of the record, so a record is
     * invalid at any other offset. No record is empty. A seal, which marks a clean end, has length -1. */

    static final int HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;
    static final int SEAL = -1;

    private static final long MAGIC = 0x6372_6474_346A_4A02L; // "crdt4jJ", format 2

    /** The offset of the first record. */
    static final int FIRST = 3 * Long.BYTES;

    private JournalRecord() {}

    /** Returns the file header: the magic number, the fingerprint, and its complement to detect corruption. */
    static ByteBuffer header(long fingerprint) {
        return ByteBuffer.allocate(FIRST)
                .putLong(MAGIC)
                .putLong(fingerprint)
                .putLong(~fingerprint)
                .flip();
    }

    static long fingerprintIn(ByteBuffer header) {
        return header.getLong(Long.BYTES);
    }

    static boolean isHeader(ByteBuffer start) {
        return start.remaining() >= FIRST
                && start.getLong(0) == MAGIC
                && start.getLong(Long.BYTES) == ~start.getLong(2 * Long.BYTES);
    }

    static ByteBuffer encode(byte[] content, long offset, long forced) {
        if (content.length == 0) {
            throw new IllegalArgumentException("a record must not be empty");
        }
        return encode(content.length, content, offset, forced);
    }

    static ByteBuffer seal(long offset, long forced) {
        return encode(SEAL, new byte[0], offset, forced);
    }

    private static ByteBuffer encode(int length, byte[] content, long offset, long forced) {
        return ByteBuffer.allocate(HEADER_BYTES + content.length)
                .putInt(length)
                .putInt(checksum(length, forced, offset, ByteBuffer.wrap(content)))
                .putLong(forced)
                .put(content)
                .flip();
    }

    static int checksum(int length, long forced, long offset, ByteBuffer content) {
        CRC32C checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES)
                .putInt(length)
                .putLong(forced)
                .putLong(offset)
                .flip());
        checksum.update(content);
        return (int) checksum.getValue();
    }
}
