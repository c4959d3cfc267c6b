// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;

/** One operation in a simulated history. */
public final class Event<O> {

    private final int index;
    private final ReplicaId origin;
    private final O operation;
    private final List<Dot> dots;
    private final HybridTimestamp time;
    private final VisibleEvents past;

    Event(int index, ReplicaId origin, O operation, List<Dot> dots, HybridTimestamp time, VisibleEvents past) {
        this.index = index;
        this.origin = origin;
        this.operation = operation;
        this.dots = List.copyOf(dots);
        this.time = time;
        this.past = past.copy();
    }

    /**
     * Returns the position among all events of the history.
     *
     * @return the position; an event comes after all events that it has seen
     */
    public int index() {
        return index;
    }

    /**
     * Returns the replica that performed the operation.
     *
     * @return its replica ID
     */
    public ReplicaId origin() {
        return origin;
    }

    /** Returns the operation. */
    public O operation() {
        return operation;
    }

    /**
     * Returns the dots that the type used for the operation.
     *
     * @return the dots in the order of their creation; none for many kinds of removal
     */
    public List<Dot> dots() {
        return dots;
    }

    /**
     * Returns the time that the type used for the operation.
     *
     * @return the last timestamp it created, {@link HybridTimestamp#ZERO} if none
     */
    public HybridTimestamp time() {
        return time;
    }

    /**
     * Returns whether this event has seen another one.
     *
     * @return whether the other happened before this one
     */
    public boolean saw(Event<O> other) {
        return past.visible().get(other.index);
    }

    VisibleEvents past() {
        return past;
    }

    @Override
    public String toString() {
        return "#" + index + " " + operation;
    }
}
