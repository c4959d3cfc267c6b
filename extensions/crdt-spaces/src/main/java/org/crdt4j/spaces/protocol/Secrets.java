// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** Values that are made once for a store, and kept in marks of a space that has no objects. */
public final class Secrets {

    /** The name of that space. No client can use it. */
    public static final String SPACE = "$crdt4j";

    /** The start of the names of the marks that describe work which a client has set aside. */
    public static final String SET_ASIDE = "aside/";

    private static final String SIGNING_KEY = "receipts";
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
        return of(store, SIGNING_KEY, 32);
    }

    /** Returns whether a store has that key, which shows that it was opened without a server. */
    public static boolean hasSigningKey(Store store) {
        return store.mark(SPACE, SIGNING_KEY) != null;
    }

    /** Returns whether a store has ever been a client's. */
    public static boolean hasDeviceKey(Store store) {
        return store.mark(SPACE, "device") != null;
    }

    /** Removes that key from a store that has become a client's. */
    public static void removeSigningKey(Store store) {
        Map<String, byte @Nullable []> removal = new HashMap<>();
        removal.put(SIGNING_KEY, null);
        store.mark(SPACE, generation(store), SIGNING_KEY, store.mark(SPACE, SIGNING_KEY), removal);
    }

    /** Returns the generation of that space. */
    public static int generation(Store store) {
        return store.heads(List.of(SPACE)).getOrDefault(SPACE, Store.Head.NONE).generation();
    }
}
