// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.math.BigInteger;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedBoundedCounter;
import org.crdt4j.replica.ReplicatedMap;

/**
 * A warehouse that never oversells: a region sells only units it has rights for, so the stock never falls below zero, whatever the network
 * does. The price is that some sales are refused although other regions have units. A region that refuses a sale requests rights; the
 * region with the most rights transfers them when it receives the request. Thread-safe.
 */
public final class RationedRegion {

    private static final long SHARE = 8; // each other region gets this fraction of the rights at the beginning
    private static final String WISHES = "wishes";
    private static final String REFUSED_SALES = "refused-sales/";
    private static final String REFUSED_UNITS = "refused-units/";
    private static final String TRANSFERS = "transfers/";

    private final Replica replica;
    private final Journal journal;
    private final ReplicatedMap<String, Long> openingStock;
    private final ReplicatedMap<Wish, Long>
            wishes; // by article and region, so that regions do not overwrite each other's requests

    /**
     * Opens the books.
     *
     * @param replica holds the books; opened with {@link WarehouseRegion#CODEC}
     */
    public RationedRegion(Replica replica) {
        this.replica = replica;
        journal = new Journal(Books.in(replica));
        openingStock = replica.map("opening-stock");
        wishes = replica.map(WISHES);
    }

    /**
     * Receives the opening stock, and transfers a part of the rights to each other region. Only one region may receive it.
     *
     * @param units the units of each article
     * @param others the replicas of the other regions
     */
    public void open(Map<String, Long> units, Iterable<ReplicaId> others) {
        units.forEach((sku, count) -> {
            openingStock.put(sku, count);
            if (count > 0) {
                stockOf(replica, sku).increment(count);
            }
            others.forEach(other -> transfer(sku, count / SHARE, other));
        });
    }

    private void transfer(String sku, long units, ReplicaId to) {
        if (units > 0) {
            replica.update(books -> {
                stockOf(books, sku).transfer(units, to);
                books.growOnlyCounter(TRANSFERS + sku).increment();
            });
        }
    }

    /**
     * Books a delivery or a sale.
     *
     * @param number the number of the movement in the shop's own order
     * @param sku the article
     * @param country the customer's country
     * @param units the change of the stock, negative for a sale
     * @return whether it was booked; false for a sale without enough rights in this region
     */
    public boolean book(long number, String sku, String country, long units) {
        try {
            replica.update(books -> {
                if (units > 0) {
                    stockOf(books, sku).increment(units);
                } else if (units < 0) {
                    stockOf(books, sku).decrement(-units);
                }
                Journal.write(books, number, sku, country, units);
            });
            return true;
        } catch (InsufficientRightsException e) {
            refuse(sku, -units);
            return false;
        }
    }

    private void refuse(String sku, long units) {
        replica.update(books -> {
            books.growOnlyCounter(REFUSED_SALES + sku).increment();
            books.growOnlyCounter(REFUSED_UNITS + sku).increment(units);
            books.<Wish, Long>map(WISHES).put(Wish.of(sku, replica.id()), units);
        });
    }

    /** Grants the requests of other regions for each article of which this region has the most rights. Call it periodically. */
    public void grant() {
        wishes.snapshot().forEach((wish, units) -> {
            BigInteger own = stockOf(replica, wish.sku()).ownRights();
            if (!wish.replica().equals(replica.id()) && isRichest(wish.sku(), own)) {
                transfer(wish.sku(), own.min(BigInteger.valueOf(units)).longValueExact(), wish.replica());
                wishes.remove(wish);
            }
        });
    }

    /* Returns the richest of the other replicas. */
    private boolean isRichest(String sku, BigInteger own) {
        ReplicatedBoundedCounter stock = stockOf(replica, sku);
        return stock.richest()
                .map(other -> own.compareTo(stock.rights().getOrDefault(other, BigInteger.ZERO)) > 0)
                .orElse(own.signum() > 0);
    }

    private static ReplicatedBoundedCounter stockOf(ReplicaObjects objects, String sku) {
        return objects.boundedCounter("stock/" + sku);
    }

    /**
     * Returns the results of all articles.
     *
     * @return the results, sorted by article
     */
    public SortedMap<String, Ration> articles() {
        SortedMap<String, Ration> articles = new TreeMap<>();
        openingStock.snapshot().forEach((sku, opening) -> {
            long now = stockOf(replica, sku).value();
            var stock = new ArticleStock(opening, now, journal.lowest(sku, opening), 0);
            articles.put(
                    sku,
                    new Ration(stock, count(REFUSED_SALES, sku), count(REFUSED_UNITS, sku), count(TRANSFERS, sku)));
        });
        return articles;
    }

    private long count(String counter, String sku) {
        return replica.growOnlyCounter(counter + sku).value();
    }
}
