// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.Receipt;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;

/** Makes and checks receipts, with a key that all servers of a store share. Thread-safe. */
final class Seals {

    private static final String ALGORITHM = "HmacSHA256";

    private final SecretKeySpec key;

    Seals(Store store) {
        key = new SecretKeySpec(Secrets.receiptKey(store), ALGORITHM);
    }

    Receipt receipt(String space, int generation, VersionVector version) {
        Output content = new Output().text(space);
        new Receipt(generation, version, new byte[0]).write(content);
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return new Receipt(generation, version, Arrays.copyOf(mac.doFinal(content.toBytes()), Receipt.SEAL_BYTES));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    boolean isGenuine(String space, Receipt shown) {
        return MessageDigest.isEqual(
                receipt(space, shown.generation(), shown.version()).seal(), shown.seal());
    }
}
