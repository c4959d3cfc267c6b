// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.security;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;

/** Encrypts outgoing data. Each record is its length (4), the encrypted bytes, and a tag (16). Not thread-safe. */
public final class Sealer {
    /** The most bytes of a record before encryption. */
    public static final int LIMIT = RecordKey.LIMIT;

    private final RecordKey key;

    /**
     * Starts with fresh keys.
     *
     * @param secret the secret for this direction of this connection, never used before
     */
    public Sealer(byte[] secret) {
        this(secret, RecordKey.RECORDS_PER_KEY);
    }

    Sealer(byte[] secret, int recordsPerKey) {
        key = new RecordKey(Cipher.ENCRYPT_MODE, secret, recordsPerKey);
    }

    /**
     * Encrypts a record.
     *
     * @param bytes the array that contains the data
     * @param offset the index of its first byte
     * @param length the number of bytes, from 1 to {@value #LIMIT}
     */
    public byte[] seal(byte[] bytes, int offset, int length) {
        if (length < 1 || length > LIMIT) {
            throw new IllegalArgumentException("a record has from 1 to " + LIMIT + " bytes, not " + length);
        }
        byte[] record = new byte[RecordKey.HEADER + length + RecordKey.TAG];
        ByteBuffer.wrap(record).putInt(length + RecordKey.TAG);
        try {
            key.next(record, 0).doFinal(bytes, offset, length, record, RecordKey.HEADER);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM does not seal", e);
        }
        return record;
    }
}
