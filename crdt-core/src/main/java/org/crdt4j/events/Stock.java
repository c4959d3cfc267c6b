// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.crdt4j.replica.ReplicaObjects;

/**
 * A stock of articles that takes orders without asking other replicas, and names the oversold ones later. Thread-safe.
 *
 * <p>Events take effect in the order of their times. At equal times deliveries come first, then cancellations, and then
 * orders by their IDs. An order is served if all its units are there at its time. Otherwise it is oversold and takes
 * nothing. A late event can change these decisions until {@link #upkeep} has settled them.
 *
 * <p>An ID has to be unique among the orders or the deliveries of one article, so the lines of an order can share it.
 * If it comes with two times, the earlier event counts. An event takes logarithmic time for each decision that it
 * changes. Each article keeps one small balance permanently.
 */
public final class Stock {

    private final EventTable table;
    private final Duration keep;
    private final ActionRunner<Booking, Order> actions;

    /**
     * The provisional answer to an order.
     *
     * @param isServed whether the order gets its units, as far as this replica knows; false if it was not recorded
     */
    public record Answer(Arrival arrival, boolean isServed) {}

    /**
     * An order as this replica knows it.
     *
     * @param isServed whether it got its units at its time, even if it was cancelled later
     */
    public record Order(String article, String id, int units, Instant time, boolean isServed, boolean isCancelled) {}

    private Stock(EventTable table, Duration keep) {
        this.table = table;
        this.keep = Lateness.checked(keep, "keep");
        this.actions = new ActionRunner<>(table, Booking.LAYOUT, Stock::dueOf);
    }

    /**
     * Returns the stock with a name in a replica, a space, Kafka's objects or a transaction.
     *
     * @param keep for how long after its time an order can be read and cancelled
     */
    public static Stock of(ReplicaObjects objects, String name, Lateness lateness, Duration keep) {
        return new Stock(new EventTable(objects, name, lateness), keep);
    }

    /**
     * Records that units have come into the stock.
     *
     * @throws IllegalArgumentException if the units are not positive
     */
    public Arrival deliver(String article, String id, int units, Instant time) {
        String key = Booking.key(article, id, false);
        Booking event = new Booking(time, positive(units), 0, null, Booking.OPEN);
        return table.update(rows -> accept(rows, key, event, known -> true));
    }

    /**
     * Records an order, even if the stock is too low now. To turn a customer away instead, look at {@link #available} first.
     *
     * @throws IllegalArgumentException if the units are not positive
     */
    public Answer order(String article, String id, int units, Instant time) {
        String key = Booking.key(article, id, true);
        Booking event = new Booking(time, -positive(units), keep.toMillis(), null, Booking.OPEN);
        return table.update(rows -> {
            Arrival arrival = accept(rows, key, event, known -> known.units() != 0);
            return new Answer(arrival, find(rows, key).filter(Order::isServed).isPresent());
        });
    }

    /**
     * Records a cancellation, which may come before its order. The units of a served order return at this time, and an
     * oversold order returns none.
     *
     * <p>A cancellation has no effect if its time is more than {@code keep} after that of the order. It is then {@link
     * Arrival#TOO_LATE}, or, if the order is already forgotten, a later upkeep logs it.
     */
    public Arrival cancel(String article, String id, Instant time) {
        String key = Booking.key(article, id, true);
        Booking event = new Booking(Objects.requireNonNull(time, "time"), 0, 0, time, Booking.OPEN);
        return table.update(rows -> {
            Arrival arrival = accept(rows, key, event, known -> known.cancelled() != null);
            Booking order = rows.get(key, Booking.LAYOUT);
            boolean hasNoEffect = order != null && order.units() != 0 && !order.isCancelled();
            return hasNoEffect && arrival != Arrival.TOO_FAR_AHEAD ? Arrival.TOO_LATE : arrival;
        });
    }

    private static int positive(int units) {
        if (units < 1) {
            throw new IllegalArgumentException("units must be positive: " + units);
        }
        return units;
    }

    /* A balance can cover a timely event after the lateness was raised. */
    private static Arrival accept(EventTable.Rows rows, String key, Booking event, Predicate<Booking> hasEvent) {
        Objects.requireNonNull(event.time(), "time");
        return Balance.orNone(rows.get(Booking.balanceKey(key), Balance.LAYOUT)).covers(event.time())
                ? Arrival.TOO_LATE
                : rows.accept(key, Booking.LAYOUT, event, event.time(), hasEvent);
    }

    /** {@return the units of an article that are left after all events that this replica knows} */
    public long available(String article) {
        return table.index(StockIndex.EMPTY).ledger(Balance.key(article)).available();
    }

    /** {@return an order, or nothing if it has not come or is forgotten} */
    public Optional<Order> get(String article, String id) {
        String key = Booking.key(article, id, true);
        return table.read(rows -> find(rows, key));
    }

    private static Optional<Order> find(EventTable.Rows rows, String key) {
        Booking order = rows.get(key, Booking.LAYOUT);
        if (order == null || order.units() == 0) {
            return Optional.empty();
        }
        return Optional.of(orderOf(
                key,
                order,
                rows.index(StockIndex.EMPTY).ledger(Booking.balanceKey(key)).isServed(key, order)));
    }

    private static Order orderOf(String key, Booking order, boolean isServed) {
        return new Order(
                Keys.unescaped(Booking.balanceKey(key)),
                Booking.id(key),
                -order.units(),
                order.time(),
                isServed,
                order.isCancelled());
    }

    /** {@return the number of oversold orders that are settled, and whose action has not succeeded yet} */
    public int dueActions() {
        return table.index(StockIndex.EMPTY).due().size();
    }

    /**
     * Settles the orders that no event can precede any more, acts on the oversold ones, and folds the events that are
     * older by {@code keep} into balances. Call it periodically at each replica. It visits each article.
     *
     * <p>If this replica lacks an event in spite of {@code completeAsOf}, that event still counts when it arrives within
     * {@code keep}. Further orders can then be oversold, but none that was named is served again.
     *
     * @param completeAsOf a time at which all other replicas had nothing that this one lacks now, as from {@code
     *     completeAsOf} of a gossip node. A replica without peers passes the present time. An earlier time does no harm
     * @param action gets each oversold order, even a cancelled one, with the key {@code name/article/id/oversold}
     * @return the time before which the decisions are final, which is {@code completeAsOf} less both parts of the lateness
     * @throws IllegalStateException inside a transaction
     */
    public Instant upkeep(Instant completeAsOf, Action<? super Order> action) {
        Objects.requireNonNull(action, "action");
        Instant now = table.beginUpkeep();
        Instant settled = table.lateness.closedBefore(
                completeAsOf.isAfter(now) ? now : Summary.later(completeAsOf, Instant.EPOCH));
        new Settlement(table, settled, settled.minus(keep)).run();
        actions.run(table.index(StockIndex.EMPTY).due(), action);
        return settled;
    }

    private static Optional<ActionRunner.Due<Booking, Order>> dueOf(String key, Booking order) {
        String actionKey = key.substring(0, key.lastIndexOf('/')) + "/oversold";
        return order.stage() == Booking.OVERSOLD
                ? Optional.of(new ActionRunner.Due<>(actionKey, orderOf(key, order, false), order.at(Booking.HANDLED)))
                : Optional.empty();
    }
}
