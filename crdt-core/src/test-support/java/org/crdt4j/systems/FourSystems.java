// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.ReplicaObjects;

/** A short story of the four classes for late events, for tests of the places in which they can live. */
public final class FourSystems {

    /** The time of the first events. */
    public static final Instant START = Instant.parse("2026-03-02T00:00:00Z");

    /** A time at which the orders can be settled. */
    public static final Instant LATER = START.plus(Duration.ofHours(2));

    /** A time at which the upkeep keeps only the balance of the stock. */
    public static final Instant END = START.plus(Duration.ofDays(3));

    /** What is shown after only the later events. */
    public static final String PARTIAL = "[harbour] [] [] 0";

    /** What is shown after all events. */
    public static final String COMPLETE = "[harbour] [CONFIRMED] [answer, edited question] 1";

    /** What is shown after the upkeep at the {@link #END}. */
    public static final String FORGOTTEN = "[] [] [] 1";

    /** The keys of all actions. */
    public static final List<String> ACTIONS = List.of("payments/p/confirmed", "stock/tea/second/oversold");

    private static final Lateness LATENESS = Lateness.of(Duration.ofHours(1));
    private static final Duration KEEP = Duration.ofDays(1);

    private final LatestValues<String> positions;
    private final Cases<Integer> payments;
    private final Feed<String> feed;
    private final Stock stock;

    public FourSystems(ReplicaObjects objects) {
        positions = LatestValues.of(objects, "positions", LATENESS, KEEP);
        payments = Cases.of(objects, "payments", LATENESS, KEEP);
        feed = Feed.of(objects, "feed", LATENESS, KEEP);
        stock = Stock.of(objects, "stock", LATENESS, KEEP);
    }

    public void recordEarlierEvents() {
        positions.put("ann", "station", START);
        payments.open("p", 25, List.of("bank"), START);
        feed.post("q", "question", START);
        stock.deliver("tea", "d", 3, START);
        stock.order("tea", "first", 2, START);
    }

    public void recordLaterEvents() {
        Instant time = START.plusSeconds(1);
        positions.put("ann", "harbour", time);
        payments.confirm("p", "bank", time);
        feed.reply("a", "q", "answer", time);
        feed.edit("q", "edited question", time);
        stock.order("tea", "second", 3, time);
    }

    /** Does the upkeep of all four, and returns the keys of the actions that have run. */
    public List<String> upkeep(Instant completeAsOf) {
        List<String> keys = new ArrayList<>();
        positions.upkeep();
        payments.upkeep((key, payment) -> keys.add(key));
        feed.upkeep();
        stock.upkeep(completeAsOf, (key, order) -> keys.add(key));
        return keys;
    }

    public int dueActions() {
        return payments.dueActions() + stock.dueActions();
    }

    /** Returns the positions, the status of the payment, the posts and the available units. */
    public String shown() {
        return positions.snapshot().values().stream()
                        .map(LatestValues.Reading::value)
                        .toList()
                + " " + payments.get("p").map(Cases.Case::status).stream().toList()
                + " " + feed.newest(10).stream().map(Feed.Post::value).toList()
                + " " + stock.available("tea");
    }
}
