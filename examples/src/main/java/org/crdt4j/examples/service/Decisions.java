// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.events.Stock;
import org.crdt4j.examples.service.Letter.Kind;

/**
 * What cannot be undone. Letters that exclude each other have the same key, so the first one in the outbox decides for all
 * nodes. Each method can be repeated. Thread-safe.
 */
final class Decisions {

    private final Outbox outbox;

    Decisions(Outbox outbox) {
        this.outbox = outbox;
    }

    /** Ships an order unless it is cancelled, and returns whether it is shipped. */
    boolean ship(String order, Map<String, Integer> lines) throws SQLException {
        Letter parcel = new Letter(orderKey(order), Kind.PARCEL, order, "", lines, "");
        return outbox.add(parcel).kind() == Kind.PARCEL;
    }

    /** Cancels an order unless it is shipped, and returns whether it is cancelled. */
    boolean cancel(String order, String reason) throws SQLException {
        return add(orderKey(order), Kind.CANCELLATION, order, "", reason).kind() == Kind.CANCELLATION;
    }

    /** Returns whether an order is shipped or cancelled. */
    boolean hasEnded(String order) throws SQLException {
        return outbox.find(orderKey(order)).isPresent();
    }

    void recall(String order, String reason) throws SQLException {
        add(Letter.keyOf("recall", order), Kind.RECALL, order, "", reason);
    }

    void correct(Stock.Order line) throws SQLException {
        String key = Letter.keyOf("correction", line.id(), line.article());
        outbox.add(new Letter(key, Kind.CORRECTION, line.id(), "", Map.of(line.article(), line.units()), "oversold"));
    }

    /** Returns whether a charge is the one that pays for an order. Any further charge is refunded. */
    boolean pay(String order, String charge) throws SQLException {
        if (add(receiptKey(order), Kind.RECEIPT, order, charge, "").charge().equals(charge)) {
            return true;
        }
        add(moneyKey(order, charge), Kind.REFUND, order, charge, "paid twice");
        return false;
    }

    /** Cancels a paid order and gives its money back, unless it is shipped. */
    void refund(String order, String reason) throws SQLException {
        if (cancel(order, reason)) {
            String charge = chargeOf(order);
            add(moneyKey(order, charge), Kind.REFUND, order, charge, reason);
        }
    }

    void chargeBack(String order, String charge) throws SQLException {
        if (add(moneyKey(order, charge), Kind.CHARGEBACK, order, charge, "").kind() == Kind.REFUND) {
            add(disputeKey(order, charge), Kind.DISPUTE, order, charge, "");
        }
    }

    /** Accepts and refunds a return if the customer has its units. Returns the accepted lines, or none. */
    Map<String, Integer> takeBack(String order, String id, Map<String, Integer> lines) throws SQLException {
        String reason = "return " + id;
        Map<String, Integer> left =
                new HashMap<>(outbox.find(orderKey(order)).map(Letter::lines).orElse(Map.of()));
        // The returns of an order are numbered, so that two nodes cannot both accept the same units.
        for (int number = 1; covers(left, lines); number++) {
            String key = Letter.keyOf("return", order, String.valueOf(number));
            Letter accepted = outbox.add(new Letter(key, Kind.RETURN, order, "", lines, reason));
            if (accepted.reason().equals(reason)) {
                refundLines(accepted, id);
                return accepted.lines();
            }
            accepted.lines().forEach((article, units) -> left.merge(article, -units, Integer::sum));
        }
        outbox.add(new Letter(Letter.keyOf("unmatched", order, id), Kind.UNMATCHED_RETURN, order, "", lines, reason));
        return Map.of();
    }

    private static boolean covers(Map<String, Integer> left, Map<String, Integer> lines) {
        return lines.entrySet().stream().allMatch(line -> line.getValue() <= left.getOrDefault(line.getKey(), 0));
    }

    /* The first refund takes the key that a chargeback would take. Further ones follow only while there is no chargeback. */
    private void refundLines(Letter back, String id) throws SQLException {
        String order = back.order();
        String charge = chargeOf(order);
        Letter refund = new Letter(moneyKey(order, charge), Kind.REFUND, order, charge, back.lines(), back.reason());
        Letter first = outbox.add(refund);
        if (first.kind() == Kind.REFUND
                && !first.equals(refund)
                && outbox.find(disputeKey(order, charge)).isEmpty()) {
            String key = Letter.keyOf("money", order, charge, id);
            outbox.add(new Letter(key, Kind.REFUND, order, charge, back.lines(), back.reason()));
        }
    }

    private String chargeOf(String order) throws SQLException {
        return outbox.find(receiptKey(order))
                .orElseThrow(() -> new SQLException("the outbox lacks the receipt of " + order
                        + ": all nodes have to use one table, and keep its rows"))
                .charge();
    }

    private Letter add(String key, Kind kind, String order, String charge, String reason) throws SQLException {
        return outbox.add(new Letter(key, kind, order, charge, Map.of(), reason));
    }

    private static String orderKey(String order) {
        return Letter.keyOf("order", order);
    }

    private static String receiptKey(String order) {
        return Letter.keyOf("receipt", order);
    }

    private static String moneyKey(String order, String charge) {
        return Letter.keyOf("money", order, charge);
    }

    private static String disputeKey(String order, String charge) {
        return Letter.keyOf("dispute", order, charge);
    }
}
