// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.security;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts the records of a {@link Sealer}, from bytes in pieces of any size. Any bytes other than exactly the next record are refused. The
 * buffer grows with the bytes that have arrived. After a refusal it must no longer be used. Not thread-safe.
 */
public final class Opener {
    private static final int MAX_RECORD_BYTES = RecordKey.LIMIT + RecordKey.TAG;
    private static final int SMALL = 4 << 10;

    private final RecordKey key;
    private byte[] buffer = new byte[SMALL];
    private int start;
    private int end;

    /**
     * Starts with fresh keys.
     *
     * @param secret the secret of the {@link Sealer}
     */
    public Opener(byte[] secret) {
        this(secret, RecordKey.RECORDS_PER_KEY);
    }

    Opener(byte[] secret, int recordsPerKey) {
        key = new RecordKey(Cipher.DECRYPT_MODE, secret, recordsPerKey);
    }

    /**
     * Adds bytes. Call {@link #next()} until it returns null before the next piece, so that the buffer stays small.
     *
     * @param bytes the array that contains them
     * @param offset the index of the first one
     * @param length their number
     */
    public void feed(byte[] bytes, int offset, int length) {
        int held = end - start;
        if (end + length > buffer.length) {
            byte[] target = held + length > buffer.length
                    ? new byte
                            [Math.max(held + length, Math.min(2 * buffer.length, RecordKey.HEADER + MAX_RECORD_BYTES))]
                    : buffer;
            System.arraycopy(buffer, start, target, 0, held);
            buffer = target;
            start = 0;
            end = held;
        }
        System.arraycopy(bytes, offset, buffer, end, length);
        end += length;
    }

    /**
     * Decrypts the next record.
     *
     * @return its content, at least one byte, or null if bytes are missing
     * @throws RefusedException if the bytes are not the next record
     */
    public byte @Nullable [] next() throws RefusedException {
        int available = end - start;
        if (available < RecordKey.HEADER) {
            return null;
        }
        int length = ByteBuffer.wrap(buffer, start, RecordKey.HEADER).getInt();
        if (length <= RecordKey.TAG || length > MAX_RECORD_BYTES) {
            throw new RefusedException(RejectReason.OVERSIZE, "a sealed record declares " + length + " bytes");
        }
        if (available < RecordKey.HEADER + length) {
            return null;
        }
        try {
            byte[] content = key.next(buffer, start).doFinal(buffer, start + RecordKey.HEADER, length);
            start += RecordKey.HEADER + length;
            return content;
        } catch (GeneralSecurityException e) {
            throw new RefusedException(
                    RejectReason.BAD_SEAL,
                    "a record was not sealed by the other end, or is not the next: " + e.getMessage());
        }
    }

    /**
     * Returns whether the bytes so far end within a record.
     *
     * @return true if a record is incomplete
     */
    public boolean isWithinRecord() {
        return end > start;
    }
}
