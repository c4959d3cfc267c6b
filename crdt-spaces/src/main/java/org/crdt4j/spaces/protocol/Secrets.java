// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.store.Store;

/** Values that are made once for a store, and kept in marks of a space that has no objects. */
public final class Secrets {

    /** The name of that space. No client can use it. */
    public static final String SPACE = "$crdt4j";

    /** The start of the names of the marks that describe work which a client has set aside. */
    public static final String SET_ASIDE = "aside/";

    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    /** Returns the random bytes under a name, and makes them if there are none. All processes get the same. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    public static byte[] of(Store store, String name, int length) {
        byte[] secret = store.mark(SPACE, name);
        while (secret == null) {
            byte[] fresh = new byte[length];
            RANDOM.nextBytes(fresh);
            store.mark(SPACE, generation(store), name, null, Map.of(name, fresh));
            secret = store.mark(SPACE, name);
        }
        if (secret.length != length) {
            throw new CorruptDataException("the mark '" + name + "' of the store is damaged");
        }
        return secret;
    }

    /** Returns the key with which the servers of a store sign versions. */
    public static byte[] signingKey(Store store) {
        return of(store, "receipts", 32);
    }

    /** Returns the generation of that space. */
    public static int generation(Store store) {
        return store.heads(List.of(SPACE)).getOrDefault(SPACE, Store.Head.NONE).generation();
    }
}
