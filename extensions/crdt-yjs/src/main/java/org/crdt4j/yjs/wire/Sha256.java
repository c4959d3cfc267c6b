// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digest in the names of marks. */
public final class Sha256 {

    private Sha256() {}

    /** Returns the SHA-256 of some bytes in hexadecimal digits. */
    public static String hexOf(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java platform has SHA-256", missing);
        }
    }
}
