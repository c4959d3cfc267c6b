// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * One round of settling a stock. Every replica that has all events before these times makes the same changes.
 *
 * @param decideBefore the unserved orders before this time are marked as oversold
 * @param foldBefore the movements before this time go into the balances
 * @param ships whether the served orders before the first time get a shipment
 */
record Settlement(EventTable table, Instant decideBefore, Instant foldBefore, boolean ships) {

    void run() {
        if (ships) {
            shipServedOrders();
        }
        Deque<String> articles = new ArrayDeque<>();
        table.index(StockIndex.EMPTY).ledgers().forEach((article, ledger) -> {
            if (ledger.hasBefore(decideBefore, true) || ledger.hasBefore(foldBefore, false)) {
                articles.add(article);
            }
        });
        while (!articles.isEmpty()) {
            table.index(StockIndex.EMPTY);
            articles.addAll(table.update(rows -> settleSome(rows, articles)));
        }
        dropLeftovers();
    }

    private void shipServedOrders() {
        List<String> orders =
                TimedKey.before(decideBefore, table.index(StockIndex.EMPTY).undecided());
        for (int from = 0; from < orders.size(); from += EventTable.BATCH) {
            List<String> batch = orders.subList(from, Math.min(orders.size(), from + EventTable.BATCH));
            table.index(StockIndex.EMPTY);
            table.update(rows -> {
                StockIndex index = rows.index(StockIndex.EMPTY);
                for (String key : batch) {
                    Booking order = rows.get(key, Booking.LAYOUT);
                    ArticleLedger ledger = index.ledger(Booking.balanceKey(key));
                    if (order != null && !ledger.balance().covers(order.time()) && ledger.isServed(key, order)) {
                        ship(rows, key, order);
                    }
                }
                return batch;
            });
        }
    }

    private void ship(EventTable.Rows rows, String orderKey, Booking order) {
        if (ships && order.isOpenOrder()) {
            String key = Shipment.key(orderKey);
            Shipment shipment = new Shipment(order.time(), -order.units(), false);
            rows.accept(key, rows.get(key, Shipment.LAYOUT), shipment, Arrival.NEW, known -> true);
        }
    }

    /**
     * Takes articles from a queue until a batch of keys is changed. Each comes once, so one index serves them all.
     * Returns those that may have more to settle.
     */
    private List<String> settleSome(EventTable.Rows rows, Deque<String> articles) {
        StockIndex index = rows.index(StockIndex.EMPTY);
        List<String> again = new ArrayList<>();
        int changed = 0;
        while (changed < EventTable.BATCH && !articles.isEmpty()) {
            String article = articles.remove();
            ArticleLedger ledger = index.ledger(article);
            List<Movement> oversold = ledger.before(decideBefore, true);
            oversold.forEach(order -> rows.put(order.key(), order.booking().at(Booking.OVERSOLD)));
            int folded = oversold.isEmpty() ? fold(rows, article, ledger) : 0;
            if (!oversold.isEmpty() || folded >= EventTable.BATCH) {
                again.add(article);
            }
            changed += oversold.size() + folded + 1;
        }
        return again;
    }

    /** Folds a batch of movements into the balance, and returns their number. */
    private int fold(EventTable.Rows rows, String article, ArticleLedger ledger) {
        List<Movement> past = ledger.before(foldBefore, false);
        if (past.isEmpty()) {
            return 0;
        }
        long units = ledger.balance().units()
                + past.stream().mapToLong(Movement::effect).sum();
        rows.put(article, new Balance(past.get(past.size() - 1).time(), units));
        for (Movement movement : past) {
            ship(rows, movement.key(), movement.booking()); // it may have come since the served orders were chosen
            if (movement.time().equals(movement.booking().end())) {
                remove(rows, movement.key(), movement.booking());
            }
        }
        return past.size();
    }

    /* A done shipment goes in the same update as its order. If a peer removed it, that change could reach a third
     * replica before this one does, which would then find an order without a shipment and ship it again. */
    private static void remove(EventTable.Rows rows, String key, Booking booking) {
        rows.remove(key);
        Shipment shipment = booking.isOrder() ? rows.get(Shipment.key(key), Shipment.LAYOUT) : null;
        if (shipment != null && shipment.isDone()) {
            rows.remove(Shipment.key(key));
        }
    }

    /** Drops the old bookings that are in no ledger, and the old shipments. */
    private void dropLeftovers() {
        List<String> unmatched = new ArrayList<>();
        List<String> behind = new ArrayList<>();
        StockIndex index = table.index(StockIndex.EMPTY);
        table.updateEach(TimedKey.before(foldBefore, index.others()), Booking.LAYOUT, (rows, key, booking) -> {
            Balance balance = Balance.orNone(rows.get(Booking.balanceKey(key), Balance.LAYOUT));
            if (booking.stage() == Booking.OVERSOLD || (booking.counts() && !balance.covers(booking.end()))) {
                return;
            }
            rows.remove(key);
            if (booking.units() == 0 && !booking.isAdjustment()) {
                unmatched.add(key);
            } else if (booking.counts()) {
                behind.add(key + " " + booking.units());
            }
        });
        List<String> shipped = new ArrayList<>();
        for (Map.Entry<TimedKey, Shipment> entry : index.doneShipments()) {
            if (!entry.getKey().time().isBefore(foldBefore)) {
                break;
            }
            shipped.add(Shipment.key(entry.getKey().key()));
        }
        table.updateEach(shipped, Shipment.LAYOUT, (rows, key, shipment) -> rows.remove(key));
        table.warn("has dropped cancellations of orders that never came or are forgotten", unmatched);
        table.warn(
                "got events from a peer after their time was folded into a balance, so they may not have counted",
                behind);
    }
}
