// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Arrays;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * The dots that recent events have removed from one object. A row for a peer that is slightly behind can then name the removed dots instead
 * of all remaining ones. Not thread-safe.
 */
public final class RemovalLog {

    /* Parallel arrays: event events[i] of makers[i] removed the dots lows[i] to highs[i] of origins[i]. Old entries are dropped; the log is
     * then useless for a peer that has not seen their events. An entry for dots that were never here is harmless. */

    public static final int MAX_REMOVALS = 1_024;
    private static final int FIRST = 8;

    private VersionVector start;
    private ReplicaId[] makers = new ReplicaId[FIRST];
    private long[] events = new long[FIRST];
    private ReplicaId[] origins = new ReplicaId[FIRST];
    private long[] lows = new long[FIRST];
    private long[] highs = new long[FIRST];
    private int size;

    /**
     * Creates an empty log.
     *
     * @param start the events that are reflected on the object now; their removals are not in the log
     */
    public RemovalLog(VersionVector start) {
        this.start = start;
    }

    /** Whether the log has the removals of all events that a peer at this version has not seen. */
    public boolean isCompleteFor(VersionVector seen) {
        return seen.covers(start);
    }

    /** Makes the log useless for the peers that lack some events. */
    void require(VersionVector events) {
        start = start.join(events);
    }

    /** Adds the dots that an event has removed. */
    public void add(ReplicaId maker, long event, CausalContext removed) {
        removed.forEachInterval((origin, low, high) -> add(maker, event, origin, low, high));
    }

    /** Adds the only dot that an event has removed. */
    void add(ReplicaId maker, long event, Dot removed) {
        add(maker, event, removed.replica(), removed.counter(), removed.counter());
    }

    private void add(ReplicaId maker, long event, ReplicaId origin, long low, long high) {
        if (size == MAX_REMOVALS) {
            dropOldest(MAX_REMOVALS / 2);
        } else if (size == makers.length) {
            grow(2 * size);
        }
        makers[size] = maker;
        events[size] = event;
        origins[size] = origin;
        lows[size] = low;
        highs[size++] = high;
    }

    private void grow(int length) {
        makers = Arrays.copyOf(makers, length);
        events = Arrays.copyOf(events, length);
        origins = Arrays.copyOf(origins, length);
        lows = Arrays.copyOf(lows, length);
        highs = Arrays.copyOf(highs, length);
    }

    private void dropOldest(int count) {
        MutableCausalContext dropped = new MutableCausalContext();
        for (int index = 0; index < count; index++) {
            dropped.fill(makers[index], events[index]);
        }
        start = start.join(dropped.vector());
        size -= count;
        System.arraycopy(makers, count, makers, 0, size);
        System.arraycopy(events, count, events, 0, size);
        System.arraycopy(origins, count, origins, 0, size);
        System.arraycopy(lows, count, lows, 0, size);
        System.arraycopy(highs, count, highs, 0, size);
    }

    /** Returns the dots removed by events that a peer at this version has not seen. */
    public CausalContext removedAfter(VersionVector seen) {
        MutableCausalContext removed = new MutableCausalContext();
        for (int index = 0; index < size; index++) {
            if (!seen.covers(makers[index], events[index])) {
                removed.addInterval(origins[index], lows[index], highs[index]);
            }
        }
        return removed.snapshot();
    }
}
