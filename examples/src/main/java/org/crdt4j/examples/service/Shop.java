// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;

/** The data of the service: what each event does, and which letters follow from it. Thread-safe. */
public final class Shop {

    /** The classes of the values, with numbers that never change. */
    static final Codec CODEC = Codec.builder().register(Place.class, 100).build();

    private static final String BANK = "bank";
    private static final Set<String> CONFIRMERS = Set.of(BANK, "fraud");

    private final LatestValues<Place> rides;
    private final Cases<Integer> payments;
    private final Feed<String> feed;
    private final Stock stock;
    private final Duration timeout;
    private final Outbox outbox;

    Shop(Replica replica, Settings.Times times, Outbox outbox) {
        this.outbox = outbox;
        timeout = times.timeout();
        rides = LatestValues.of(replica, "rides", times.lateness(), times.silence());
        payments = Cases.<Integer>of(replica, "payments", times.lateness(), times.keep())
                .withRefunds(this::refund);
        feed = Feed.of(replica, "feed", times.lateness(), times.keep());
        stock = Stock.of(replica, "stock", times.lateness(), times.keep()).withShipments(this::ship);
    }

    /** Records an event, with the ID and the time that it carries. */
    Arrival accept(Event event) {
        Instant time = event.time();
        if (event instanceof Event.Position position) {
            return rides.put(position.bus(), position.place(), time);
        } else if (event instanceof Event.Payment payment) {
            return payments.open(payment.id(), payment.cents(), CONFIRMERS, time);
        } else if (event instanceof Event.Answer answer) {
            return answer.isConfirmed()
                    ? payments.confirm(answer.payment(), answer.service(), time)
                    : payments.reject(answer.payment(), answer.service(), time);
        } else if (event instanceof Event.Post post) {
            return post.parent().isPresent()
                    ? feed.reply(post.id(), post.parent().get(), post.text(), time)
                    : feed.post(post.id(), post.text(), time);
        } else if (event instanceof Event.Delivery delivery) {
            return stock.deliver(delivery.article(), delivery.id(), delivery.units(), time);
        } else if (event instanceof Event.Order order) {
            return stock.order(order.article(), order.id(), order.units(), time).arrival();
        } else if (event instanceof Event.Cancellation cancellation) {
            return stock.cancel(cancellation.article(), cancellation.order(), time);
        }
        throw new IllegalArgumentException("unknown event " + event);
    }

    /**
     * Drops old data, ends overdue payments, settles orders, and runs the actions below.
     *
     * @param complete the time up to which this node has the events of all nodes
     */
    void upkeep(Instant complete) {
        rides.upkeep();
        feed.upkeep();
        payments.rejectOverdue(timeout, complete);
        payments.upkeep(this::tellResult);
        stock.upkeep(complete, this::apologize);
    }

    private void tellResult(String key, Cases.Case<Integer> payment) throws SQLException {
        if (payment.status() == Cases.Status.CONFIRMED) {
            outbox.add(key, "receipt", describe(payment) + " is paid.");
        } else {
            String reasons = String.join(", ", payment.rejectedBy());
            outbox.add(key, "rejection", describe(payment) + " is rejected: " + reasons + ".");
        }
    }

    /* The fraud check has nothing to undo, and a bank that has also rejected has returned the money itself. */
    private void refund(String key, Cases.Refund<Integer> refund) throws SQLException {
        if (refund.service().equals(BANK) && !refund.rejected().rejectedBy().contains(BANK)) {
            outbox.add(key, "refund", describe(refund.rejected()) + " is refunded.");
        }
    }

    private void ship(String key, Stock.Order order) throws SQLException {
        outbox.add(key, "shipment", describe(order) + " is on its way.");
    }

    private void apologize(String key, Stock.Order order) throws SQLException {
        if (!order.isCancelled()) {
            outbox.add(key, "apology", "Sorry, " + describe(order) + " is sold out.");
        }
    }

    private static String describe(Cases.Case<Integer> payment) {
        return payment.id() + " ($" + BigDecimal.valueOf(payment.value(), 2) + ")";
    }

    private static String describe(Stock.Order order) {
        return order.id() + " (" + order.units() + " × " + order.article() + ")";
    }

    /** {@return the place of each bus, to read and to listen to} */
    public LatestValues<Place> rides() {
        return rides;
    }

    /** {@return the payments with their amounts in cents, to read and to listen to} */
    public Cases<Integer> payments() {
        return payments;
    }

    /** {@return the posts, to read and to listen to} */
    public Feed<String> feed() {
        return feed;
    }

    /** {@return the articles and their orders, to read and to listen to} */
    public Stock stock() {
        return stock;
    }
}
