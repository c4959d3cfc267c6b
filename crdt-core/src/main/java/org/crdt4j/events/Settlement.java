// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * One round of settling a stock. Every replica that has all events before these times makes the same changes.
 *
 * @param decideBefore the unserved orders before this time are marked as oversold
 * @param foldBefore the movements before this time go into the balances
 */
record Settlement(EventTable table, Instant decideBefore, Instant foldBefore) {

    void run() {
        table.index(StockIndex.EMPTY).ledgers().forEach((article, ledger) -> {
            boolean hasWork = !ledger.before(decideBefore, true).isEmpty()
                    || !ledger.before(foldBefore, false).isEmpty();
            while (hasWork) {
                hasWork = table.update(rows -> step(rows, article));
            }
        });
        dropLeftovers();
    }

    /** Settles one batch of an article, and returns whether there was one. */
    private boolean step(EventTable.Rows rows, String article) {
        ArticleLedger ledger = rows.index(StockIndex.EMPTY).ledger(article);
        List<Movement> oversold = ledger.before(decideBefore, true);
        if (!oversold.isEmpty()) {
            oversold.forEach(order -> rows.put(order.key(), order.booking().at(Booking.OVERSOLD)));
            return true;
        }
        List<Movement> past = ledger.before(foldBefore, false);
        if (past.isEmpty()) {
            return false;
        }
        long units = ledger.balance().units()
                + past.stream().mapToLong(Movement::effect).sum();
        rows.put(article, new Balance(past.get(past.size() - 1).time(), units));
        for (Movement movement : past) {
            if (movement.time().equals(movement.booking().end())) {
                rows.remove(movement.key());
            }
        }
        return true;
    }

    /** Drops the old bookings that are in no ledger. */
    private void dropLeftovers() {
        List<String> unmatched = new ArrayList<>();
        List<String> behind = new ArrayList<>();
        List<String> old =
                TimedKey.before(foldBefore, table.index(StockIndex.EMPTY).others());
        table.updateEach(old, Booking.LAYOUT, (rows, key, booking) -> {
            Balance balance = Balance.orNone(rows.get(Booking.balanceKey(key), Balance.LAYOUT));
            if (booking.stage() == Booking.OVERSOLD || (booking.counts() && !balance.covers(booking.end()))) {
                return;
            }
            rows.remove(key);
            if (booking.units() == 0) {
                unmatched.add(key);
            } else if (booking.counts()) {
                behind.add(key + " " + booking.units());
            }
        });
        table.warn("has dropped cancellations of orders that never came or are forgotten", unmatched);
        table.warn(
                "got events from a peer after their time was folded into a balance, so they may not have counted",
                behind);
    }
}
