// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.replica.host.SharedLog;

/**
 * The times of the operations in the work of a loaded space that awaits access. A server may have stored these operations, so they keep their
 * times, also if those are in the future. New operations on their objects follow them, as they would without the revocation. Thread-safe.
 */
final class RevokedOperations {

    private final SetAsideStore store;
    private final String space;
    private final SharedLog log;

    /* The application can load the space again before the client shows the work of its revocation. */
    private final List<Work> atLoad;

    /* the times by the names of the objects, and the work that was shown when they were read */
    private final Map<String, HybridTimestamp> times = new HashMap<>();
    private List<Work> shown = List.of();

    /** Creates the instance of a space that is being loaded. It may use the store. */
    RevokedOperations(SetAsideStore store, String space, int generationOnDevice, SharedLog log) {
        this.store = store;
        this.space = space;
        this.log = log;
        atLoad = store.justRevoked(space, generationOnDevice);
    }

    /** Returns the latest time on an object, or zero. It reads work only now, since the replica may not know a type before its first use. */
    synchronized HybridTimestamp latestOn(String object) {
        List<Work> now = store.withHidden(space);
        if (now.isEmpty() && atLoad.isEmpty()) {
            return HybridTimestamp.ZERO;
        } else if (!now.equals(shown)) {
            times.clear();
        }
        shown = now;
        return times.computeIfAbsent(object, this::read);
    }

    private HybridTimestamp read(String object) {
        return Stream.concat(atLoad.stream(), shown.stream())
                .filter(work -> work.awaitsAccess() && work.objects().contains(object))
                .distinct()
                .map(store::changesOf)
                .filter(Objects::nonNull)
                .map(changes -> log.latestOperationIn(Entries.unpack(changes), object))
                .reduce(HybridTimestamp.ZERO, HybridTimestamp::max);
    }
}
