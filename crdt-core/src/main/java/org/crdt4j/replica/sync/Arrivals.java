// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.replica.CatchUp;
import org.crdt4j.replica.message.Message;

/** Tracks the progress of large answers, for progress reports and the wait of the first reads. Guarded by the replica's lock. */
public final class Arrivals {

    private static final int MAX_ANSWERS = 8;
    private static final int MAX_LARGE_OBJECTS = 256;

    private static final class Arrival {

        private final Message.Outline outline;
        private long received;

        Arrival(Message.Outline outline) {
            this.outline = outline;
        }
    }

    private final Map<Message.AnswerId, Arrival> arrivals = new LinkedHashMap<>();

    /* the objects whose last piece has come, whether it was joined or refused */
    private final Map<String, Boolean> ended = new BoundedMap<>(MAX_LARGE_OBJECTS);

    /** Records the start of a large answer. */
    void expect(Message.Outline outline) {
        arrivals.putIfAbsent(outline.answer(), new Arrival(outline));
        if (arrivals.size() > MAX_ANSWERS) {
            arrivals.remove(arrivals.keySet().iterator().next());
        }
    }

    /** Records that objects of an answer were joined. */
    void add(Message.AnswerId answer, int objects) {
        Arrival arrival = arrivals.get(answer);
        if (arrival != null) {
            arrival.received = Math.min(arrival.received + objects, arrival.outline.objects());
        }
    }

    /** Records a piece, and returns whether its object has not been sent to its end before. */
    boolean isNew(Message.Piece piece) {
        String name = piece.row().name();
        return piece.isLast() ? ended.put(name, true) == null : !ended.containsKey(name);
    }

    /** Returns the progress of the answer with the most objects received, among those that go beyond a version. */
    Optional<CatchUp> largest(VersionVector version) {
        arrivals.values().removeIf(arrival -> version.covers(arrival.outline.header()));
        Arrival largest = null;
        for (Arrival arrival : arrivals.values()) {
            if (largest == null || arrival.received >= largest.received) {
                largest = arrival;
            }
        }
        return largest == null
                ? Optional.empty()
                : Optional.of(new CatchUp(largest.received, largest.outline.objects()));
    }
}
