// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** The user to whom the store of a device belongs. The first user that the application or a server names gets it. Thread-safe. */
public final class Owner {

    private static final String MARK = "user";

    private Owner() {}

    /** Gives the store to a user if it has none. Returns why that user must not use it, or null if the store is that user's. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    public static @Nullable SyncReason claim(Store store, String user) {
        byte[] known = store.mark(Secrets.SPACE, MARK);
        while (known == null) {
            Map<String, byte[]> claim = Map.of(MARK, user.getBytes(StandardCharsets.UTF_8));
            store.mark(Secrets.SPACE, Secrets.generation(store), MARK, null, claim);
            known = store.mark(Secrets.SPACE, MARK);
        }
        String owner = new String(known, StandardCharsets.UTF_8);
        return owner.equals(user)
                ? null
                : new SyncReason(
                        SyncReason.Kind.OTHER_USER,
                        "the store of this device belongs to the user '" + owner + "', not to '" + user
                                + "': give each user a file of their own");
    }

    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    static void forget(Store store) {
        byte[] known = store.mark(Secrets.SPACE, MARK);
        store.mark(Secrets.SPACE, Secrets.generation(store), MARK, known, Collections.singletonMap(MARK, null));
    }
}
