// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.crdt4j.causality.VersionVector;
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
 */
final class VersionSigner {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int TAG_INDEX = SignedVersion.SIGNATURE_BYTES - Integer.BYTES;

    private final SecretKeySpec key;

    VersionSigner(Store store) {
        key = new SecretKeySpec(Secrets.signingKey(store), ALGORITHM);
    }

    SignedVersion sign(String space, Generation generation, VersionVector version) {
        Output content = new Output().text(space);
        new SignedVersion(generation.number(), version, new byte[0]).write(content);
        if (generation.tag() != 0) {
            content.number(generation.tag());
        }
        byte[] signature = Arrays.copyOf(mac(content.toBytes()), SignedVersion.SIGNATURE_BYTES);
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

    /** Returns the generation for which a version was signed, or null if no server of this store has signed it. */
    @Nullable
    Generation generationOf(String space, SignedVersion shown) {
        for (int tag : new int[] {0, ByteBuffer.wrap(shown.signature()).getInt(TAG_INDEX)}) {
            Generation generation = new Generation(shown.generation(), tag);
            if (MessageDigest.isEqual(sign(space, generation, shown.version()).signature(), shown.signature())) {
                return generation;
            }
        }
        return null;
    }
}
