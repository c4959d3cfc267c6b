// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.util.Map;
import org.crdt4j.spaces.store.Store;

/** Tells the servers of 0.3.0 that a space has clients. Without this mark they drop traces that a client may still need. */
public final class ClientsMark {

    private static final String NAME = "clients";

    private ClientsMark() {}

    /** Sets the mark, unless it is set. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    public static void set(Store store, String space, int generation) {
        if (store.mark(space, NAME) == null) {
            store.mark(space, generation, NAME, null, Map.of(NAME, new byte[] {1}));
        }
    }
}
