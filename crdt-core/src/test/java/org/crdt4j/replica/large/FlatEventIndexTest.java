// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.large.FlatEventIndex.Place;
import org.junit.jupiter.api.Test;

class FlatEventIndexTest {

    private static final int EVENTS = 6;
    private static final List<ReplicaId> REPLICAS = List.of(ReplicaId.of(1), ReplicaId.of(2), ReplicaId.of(3));

    private final FlatEventIndex line = new FlatEventIndex(
            VersionVector.copyOf(Map.of(REPLICAS.get(0), (long) EVENTS, REPLICAS.get(1), (long) EVENTS)));

    private static void assertAlike(DotCover window, ReplicaId replica, long low) {
        long end = window.alikeUntil(replica, low, EVENTS);
        assertTrue(end >= low && end <= EVENTS, () -> "from " + low + " to " + end);
        for (long event = low; event <= end; event++) {
            assertEquals(window.covers(replica, low), window.covers(replica, event));
        }
    }

    @Test
    void windowAnswersForEventsInARow_asItDoesForEach() {
        for (int from = 0; from <= 2 * EVENTS; from++) {
            for (int to = from; to <= 2 * EVENTS; to++) {
                DotCover window = line.between(
                        new Place(from / (EVENTS + 1), from % (EVENTS + 1)),
                        new Place(to / (EVENTS + 1), to % (EVENTS + 1)));
                for (ReplicaId replica : REPLICAS) {
                    for (long low = 1; low <= EVENTS; low++) {
                        assertAlike(window, replica, low);
                    }
                }
            }
        }
    }

    @Test
    void windowAnswersAtOnce_forALongPaste() {
        DotCover window = line.between(FlatEventIndex.start(), line.end());

        assertEquals(EVENTS, window.alikeUntil(REPLICAS.get(0), 1, EVENTS));
    }
}
