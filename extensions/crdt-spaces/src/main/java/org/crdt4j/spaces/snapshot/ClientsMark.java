// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.util.Map;
import org.crdt4j.spaces.store.Store;

/** Says that a space has clients. Its snapshots then keep deleted objects, and servers of 0.3.0 keep the traces that a client may need. */
public final class ClientsMark {

    private static final String NAME = "clients";

    private ClientsMark() {}

    static boolean isSet(Store store, String space) {
        return store.mark(space, NAME) != null;
    }

    /** Returns whether a store has served any client. */
    public static boolean isSetAnywhere(Store store) {
        return !store.marksNamed(NAME, "", 1).isEmpty();
    }

    /** Sets the mark, unless it is set. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    public static void set(Store store, String space, int generation) {
        if (!isSet(store, space)) {
            store.mark(space, generation, NAME, null, Map.of(NAME, new byte[] {1}));
        }
    }
}
