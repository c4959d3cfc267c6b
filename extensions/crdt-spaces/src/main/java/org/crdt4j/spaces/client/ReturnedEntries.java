// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Says which unsent entries in a snapshot have returned after a revocation. The log tells that by {@linkplain DeviceLog#RETURNED their author},
 * but a snapshot has no authors. So a mark of the space gets their events before the snapshot is stored. Thread-safe.
 */
final class ReturnedEntries {

    private static final String MARK = "returned entries";
    private static final int FORMAT = 1;

    private ReturnedEntries() {}

    /** Returns their events. They include those of each snapshot that the caller has read before. */
    static CausalContext read(Store store, String space) {
        return eventsIn(store.mark(space, MARK));
    }

    private static CausalContext eventsIn(byte @Nullable [] mark) {
        if (mark == null) {
            return CausalContext.empty();
        }
        Input in = new Input(mark);
        if (in.count() != FORMAT) {
            throw new CorruptDataException("the unsent changes were stored by a newer version of crdt4j");
        }
        return in.events();
    }

    /**
     * Adds some events, and forgets those that a server has confirmed.
     *
     * @return false, with nothing changed, if another program has written the mark or deleted the space meanwhile
     */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    static boolean update(Store store, String space, int generation, CausalContext added, VersionVector confirmed) {
        byte[] before = store.mark(space, MARK);
        CausalContext events = eventsIn(before).join(added).minus(CausalContext.of(confirmed));
        byte[] after = events.isEmpty()
                ? null
                : new Output().count(FORMAT).events(events).toBytes();
        Map<String, byte @Nullable []> writes = new HashMap<>();
        writes.put(MARK, after);
        return Arrays.equals(before, after) || store.mark(space, generation, MARK, before, writes);
    }
}
