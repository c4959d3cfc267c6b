// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.security;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/*
 * Records are numbered, but the numbers are not sent: both ends count. So a record that is repeated, omitted or moved is decrypted with
 * another nonce than it was encrypted with, and its tag does not match. There is no separate check of numbers that could be forgotten.
 *
 * The nonce combines the record number with a secret start value. It never repeats under one key, because the number only increases and no
 * process uses the same key after a restart. The key is replaced long before the safe limit of AES-GCM.
 */
/** The key of one direction: AES-256-GCM, the number of the next record, and the next key. Not thread-safe. */
final class RecordKey {
    /** The size of the length field before the encrypted bytes. */
    static final int HEADER = 4;

    /** The size of the authentication tag. */
    static final int TAG = 16;

    /** The most bytes of a record before encryption. */
    static final int LIMIT = 64 << 10;

    /** Records under one key: at most 64 GiB, far below what NIST and TLS allow for AES-GCM. */
    static final int RECORDS_PER_KEY = 1 << 20;

    private static final int NONCE = 12;
    private static final byte[] NEXT = purpose("next");

    private final int mode;
    private final int recordsPerKey;
    private final Cipher cipher;
    private byte[] secret;
    private SecretKeySpec key;
    private byte[] start;
    private long number;

    RecordKey(int mode, byte[] secret, int recordsPerKey) {
        this.mode = mode;
        this.secret = secret;
        this.recordsPerKey = recordsPerKey;
        key = key(secret);
        start = start(secret);
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not provide AES-GCM", e);
        }
    }

    /** Returns the cipher for the next record, which already covers its header. */
    Cipher next(byte[] record, int offset) throws GeneralSecurityException {
        if (number > 0 && number % recordsPerKey == 0) {
            secret = Hkdf.expand(secret, NEXT, Hkdf.HASH);
            key = key(secret);
            start = start(secret);
        }
        ByteBuffer nonce = ByteBuffer.wrap(start.clone());
        nonce.putLong(NONCE - Long.BYTES, nonce.getLong(NONCE - Long.BYTES) ^ number);
        number++;
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG, nonce.array()));
        cipher.updateAAD(record, offset, HEADER);
        return cipher;
    }

    private static SecretKeySpec key(byte[] secret) {
        return new SecretKeySpec(Hkdf.expand(secret, purpose("key"), Hkdf.HASH), "AES");
    }

    private static byte[] start(byte[] secret) {
        return Hkdf.expand(secret, purpose("nonce"), NONCE);
    }

    static byte[] purpose(String what) {
        return ("crdt4j " + what).getBytes(StandardCharsets.US_ASCII);
    }
}
