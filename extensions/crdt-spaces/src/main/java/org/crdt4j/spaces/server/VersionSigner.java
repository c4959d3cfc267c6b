// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.lease.Continuation;
import org.crdt4j.spaces.log.Generation;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Signs versions and checks them, with a key that all servers of a store share. Thread-safe.
 *
 * <p>If the generation has a tag, the signature covers it and ends with it. Release 0.3.0 takes such a signature for that of another database,
 * and gives the client a new one.
 *
 * <p>A signature also covers a {@linkplain Continuation stamp}, which stands before the place of the tag. That leaves 7 bytes of the MAC, and 11
 * without a tag. Releases up to 1.4.0 sign without a stamp, and take a signature with one for that of another database.
 */
final class VersionSigner {

    /** Stands for the stamp of a signature that has none. */
    static final long NO_STAMP = -1;

    /** What a genuine signature says about its version. */
    record Signing(Generation generation, long stamp) {}

    private static final String ALGORITHM = "HmacSHA256";
    private static final int TAG_INDEX = SignedVersion.SIGNATURE_BYTES - Integer.BYTES;
    private static final int STAMP_INDEX = TAG_INDEX - Continuation.STAMP_BYTES;

    private final SecretKeySpec key;

    VersionSigner(Store store) {
        key = new SecretKeySpec(Secrets.signingKey(store), ALGORITHM);
    }

    SignedVersion sign(String space, Signing signing, VersionVector version) {
        Generation generation = signing.generation;
        Output content = new Output().text(space);
        new SignedVersion(generation.number(), version, new byte[0]).write(content);
        if (generation.tag() != 0) {
            content.number(generation.tag());
        }
        if (signing.stamp != NO_STAMP) {
            content.text("stamp").number(signing.stamp);
        }
        byte[] signature = Arrays.copyOf(mac(content.toBytes()), SignedVersion.SIGNATURE_BYTES);
        if (signing.stamp != NO_STAMP) {
            byte[] stamp =
                    ByteBuffer.allocate(Long.BYTES).putLong(signing.stamp).array();
            System.arraycopy(
                    stamp, Long.BYTES - Continuation.STAMP_BYTES, signature, STAMP_INDEX, Continuation.STAMP_BYTES);
        }
        if (generation.tag() != 0) {
            ByteBuffer.wrap(signature).putInt(TAG_INDEX, generation.tag());
        }
        return new SignedVersion(generation.number(), version, signature);
    }

    private byte[] mac(byte[] content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac.doFinal(content);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns how a version was signed, or null if no server of this store has signed it. */
    @Nullable
    Signing signingOf(String space, SignedVersion shown) {
        byte[] signature = shown.signature();
        long shownStamp = new BigInteger(1, Arrays.copyOfRange(signature, STAMP_INDEX, TAG_INDEX)).longValue();
        for (long stamp : new long[] {shownStamp, NO_STAMP}) {
            for (int tag : new int[] {0, ByteBuffer.wrap(signature).getInt(TAG_INDEX)}) {
                Signing signing = new Signing(new Generation(shown.generation(), tag), stamp);
                if (MessageDigest.isEqual(sign(space, signing, shown.version()).signature(), signature)) {
                    return signing;
                }
            }
        }
        return null;
    }
}
