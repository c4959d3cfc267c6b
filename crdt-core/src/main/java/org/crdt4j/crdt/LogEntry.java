// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridTimestamp;

/**
 * An event of a log. Entries are ordered by time, then by dot.
 *
 * @param <E> the logged item
 * @param dot the unique name of the event
 * @param time the time of the event
 * @param item the logged item; it must be immutable
 * @param parents the events that have to precede it, except those that were removed
 */
public record LogEntry<E>(Dot dot, HybridTimestamp time, E item, DotSet parents) implements Comparable<LogEntry<E>> {

    /** Refuses null. */
    public LogEntry {
        Objects.requireNonNull(dot, "dot");
        Objects.requireNonNull(time, "time");
        Objects.requireNonNull(item, "item");
        Objects.requireNonNull(parents, "parents");
    }

    /**
     * Compares by time and dot, and ignores the parents. No dot occurs twice, so this is a total order of the entries of a log.
     *
     * @param other another entry
     * @return negative if this one is earlier, positive if it is later
     */
    @Override
    public int compareTo(LogEntry<E> other) {
        int byTime = time.compareTo(other.time);
        return byTime != 0 ? byTime : dot.compareTo(other.dot);
    }
}
