// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.crdt4j.annotation.InternalApi;

/** Lists what a deletion would take from a store: the dots of its elements, and its counts. Not thread-safe. */
@InternalApi
public final class Inventory implements DotConsumer.OfRuns {

    /**
     * What one replica has added to one counter between two of its events.
     *
     * @param birth the event that started the replica's entry in the counter
     * @param from the event after which the tally begins; 0 if it begins with the entry
     * @param fromTotal the replica's running total at that event
     * @param to the last event of the tally
     * @param toTotal the replica's running total at that event
     */
    public record Tally(Dot birth, long from, long fromTotal, long to, long toTotal) {

        /** Returns the dot of the last event, which stands for this tally in sets of dots. */
        public Dot last() {
            return new Dot(birth.replica(), to);
        }

        /** Returns whether this tally begins where another one ends. */
        public boolean follows(Tally other) {
            return birth.equals(other.birth) && from == other.to;
        }

        /** Returns whether both tallies contain the same increment or decrement. */
        public boolean overlaps(Tally other) {
            return birth.equals(other.birth) && from < other.to && other.from < to;
        }
    }

    private final DotCollector dots = new DotCollector();
    private final List<Tally> tallies = new ArrayList<>(0);

    /** Creates an empty inventory. */
    public Inventory() {}

    /** Returns the inventory of a store. */
    public static Inventory of(DotStore<?> store) {
        Inventory inventory = new Inventory();
        store.listIn(inventory);
        return inventory;
    }

    @Override
    public void acceptRun(ReplicaId origin, long low, long high) {
        dots.acceptRun(origin, low, high);
    }

    /** Adds a part of a counter. */
    public void add(Tally tally) {
        tallies.add(tally);
    }

    /** Returns the dots of the elements, without those of the tallies. */
    public CausalContext elements() {
        return dots.context();
    }

    /** Returns the parts of all counters. */
    public List<Tally> tallies() {
        return Collections.unmodifiableList(tallies);
    }
}
