// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedMap;

/**
 * The journal: every movement under its number, in a map per article. So a repeated movement is stored once, and a region that has all
 * movements can sort them, in whatever order they arrived. Thread-safe.
 */
final class Journal {

    private static final String PREFIX = "journal/";

    /**
     * A movement of an article.
     *
     * @param country the customer's country
     * @param units the change of the stock, negative for a sale
     */
    record Entry(String country, long units) {}

    private final Books books;

    /**
     * The journal in some books.
     *
     * @param books where it is kept; their codec knows {@link Entry}
     */
    Journal(Books books) {
        this.books = books;
    }

    private ReplicatedMap<Long, Entry> of(String sku) {
        return of(books.objectsOf(sku), sku);
    }

    private static ReplicatedMap<Long, Entry> of(ReplicaObjects objects, String sku) {
        return objects.map(PREFIX + sku);
    }

    /** Writes down a movement under its number in the shop's own order, as a part of an update. Returns whether it is new. */
    static boolean write(ReplicaObjects objects, long number, String sku, String country, long units) {
        ReplicatedMap<Long, Entry> movements = of(objects, sku);
        boolean isNew = movements.get(number).isEmpty();
        if (isNew) {
            movements.put(number, new Entry(country, units));
        }
        return isNew;
    }

    /** Returns the lowest stock, with all movements in order of their numbers. */
    long lowest(String sku, long opening) {
        long stock = opening;
        long lowest = opening;
        for (Entry movement : new TreeMap<>(of(sku).snapshot()).values()) {
            stock += movement.units();
            lowest = Math.min(lowest, stock);
        }
        return lowest;
    }

    /** What each country bought and gave back, by article and country, both sorted. */
    SortedMap<String, SortedMap<String, UnitsMoved>> unitsByCountry(Iterable<String> articles) {
        SortedMap<String, SortedMap<String, UnitsMoved>> units = new TreeMap<>();
        for (String sku : articles) {
            units.put(sku, byCountry(of(sku).snapshot()));
        }
        return units;
    }

    private static SortedMap<String, UnitsMoved> byCountry(Map<Long, Entry> movements) {
        SortedMap<String, UnitsMoved> units = new TreeMap<>();
        movements
                .values()
                .forEach(movement -> units.merge(
                        movement.country(),
                        new UnitsMoved(Math.max(0, movement.units()), Math.max(0, -movement.units())),
                        UnitsMoved::plus));
        return units;
    }
}
