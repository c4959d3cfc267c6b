// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedMap;

/**
 * The books of one sales region. Every region knows all articles and can sell at any time, also while it is disconnected; the movements of
 * all regions add up once they are connected again. So the stock can fall below zero. An article that ends below zero gets a correction:
 * the number of units that must be bought, or refused to customers.
 *
 * <p>There are two books: the stock of each article here, and every movement in a {@link Journal}. Thread-safe.
 */
public final class WarehouseRegion {

    /** The codec for the replica: it has the entries of the journal and requests for rights registered. */
    public static final Codec CODEC = Codec.builder()
            .register(Journal.Entry.class, Codec.Builder.FIRST_ID)
            .register(Wish.class, Codec.Builder.FIRST_ID + 1)
            .build();

    private final Books books;
    private final ReplicatedMap<String, Long> openingStock;
    private final ReplicatedMap<String, Long> corrections;
    private final Journal journal;

    /**
     * Opens the books.
     *
     * @param replica holds the books; opened with {@link #CODEC}
     */
    public WarehouseRegion(Replica replica) {
        this(Books.in(replica));
    }

    /**
     * Opens the books.
     *
     * @param books where they are kept
     */
    public WarehouseRegion(Books books) {
        this.books = books;
        openingStock = books.objects().map("opening-stock");
        corrections = books.objects().map("corrections");
        journal = new Journal(books);
    }

    /**
     * Receives the opening stock. It counts like any other movement, so only one region may receive it.
     *
     * @param units the units of each article, including articles with none
     */
    public void open(Map<String, Long> units) {
        units.forEach((sku, count) -> {
            openingStock.put(sku, count);
            stockOf(books.objectsOf(sku), sku).increment(count);
        });
    }

    /**
     * Books a movement. It is never refused, because it has already happened. The same update writes it into the journal under its number, so that all
     * movements can be put in order when the regions are connected again. A movement that was booked before is not booked again.
     *
     * @param number the number of the movement in the shop's own order
     * @param sku the article
     * @param country the customer's country
     * @param units the change of the stock, negative for a sale
     */
    public void book(long number, String sku, String country, long units) {
        books.update(sku, both -> {
            if (Journal.write(both, number, sku, country, units)) {
                stockOf(both, sku).increment(units);
            }
        });
    }

    /**
     * Returns the stock as this region knows it.
     *
     * @param sku the article
     * @return its units, negative if it is oversold
     */
    public long stock(String sku) {
        return stockOf(books.objectsOf(sku), sku).value();
    }

    private static ReplicatedCounter stockOf(ReplicaObjects objects, String sku) {
        return objects.counter("stock/" + sku);
    }

    /** Returns the missing units of the articles below zero, as this region knows them. */
    public SortedMap<String, Long> oversold() {
        SortedMap<String, Long> missing = new TreeMap<>();
        for (String sku : openingStock.view().keySet()) {
            long units = stock(sku);
            if (units < 0) {
                missing.put(sku, -units);
            }
        }
        return missing;
    }

    /**
     * Records the corrections; call it when all movements are known. The value depends only on the stock and is stored under the article's
     * name, so there is one correction per article, however many regions record it and however often. (If each region incremented a counter
     * instead, four regions would correct four times.)
     *
     * @return the number of oversold articles
     */
    public int correct() {
        SortedMap<String, Long> missing = oversold();
        Map<String, Long> noted = corrections.snapshot();
        missing.forEach((sku, units) -> {
            if (!units.equals(noted.get(sku))) {
                corrections.put(sku, units);
            }
        });
        noted.keySet().stream().filter(sku -> !missing.containsKey(sku)).forEach(corrections::remove);
        return missing.size();
    }

    /** Returns the opening, current and lowest stock of every article and its correction, sorted by article. */
    public SortedMap<String, ArticleStock> articles() {
        Map<String, Long> noted = corrections.snapshot();
        SortedMap<String, ArticleStock> articles = new TreeMap<>();
        openingStock
                .snapshot()
                .forEach((sku, opening) -> articles.put(sku, article(sku, opening, noted.getOrDefault(sku, 0L))));
        return articles;
    }

    private ArticleStock article(String sku, long opening, long correction) {
        return new ArticleStock(opening, stock(sku), journal.lowest(sku, opening), correction);
    }

    /** Returns the units sold and returned in each country. */
    public SortedMap<String, SortedMap<String, UnitsMoved>> unitsByCountry() {
        return journal.unitsByCountry(openingStock.view().keySet());
    }
}
