// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.security;

import java.security.GeneralSecurityException;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** HKDF with SHA-256 (RFC 5869): extracts one strong key from the available key material, and expands it into several. */
public final class Hkdf {
    /** The size of a hash and of an extracted key. */
    public static final int HASH = 32;

    private static final String ALGORITHM = "HKDF-SHA256";

    private Hkdf() {}

    /**
     * Extracts a key.
     *
     * @param salt need not be secret; empty means {@value #HASH} zeros
     * @return {@value #HASH} bytes
     */
    public static byte[] extract(byte[] salt, byte[] material) {
        return derive(
                HKDFParameterSpec.ofExtract().addSalt(salt).addIKM(material).extractOnly());
    }

    /**
     * Expands a key.
     *
     * @param key an extracted key
     * @param purpose the purpose of the result; different purposes give independent results
     * @param length the number of bytes, at most 255 times {@value #HASH}
     * @return the bytes
     */
    public static byte[] expand(byte[] key, byte[] purpose, int length) {
        return derive(HKDFParameterSpec.expandOnly(new SecretKeySpec(key, "Generic"), purpose, length));
    }

    private static byte[] derive(HKDFParameterSpec parameters) {
        try {
            return KDF.getInstance(ALGORITHM).deriveData(parameters);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot derive a key with " + ALGORITHM, e);
        }
    }
}
