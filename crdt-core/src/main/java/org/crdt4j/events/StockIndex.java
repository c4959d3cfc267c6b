// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/**
 * The ledgers by the keys of their balances, and the bookings by the time of their last effect. Shipments are at the
 * places of their orders. Only {@link #with} assigns the fields, those of its new copy.
 */
final class StockIndex implements Index<StockIndex> {

    static final StockIndex EMPTY = new StockIndex();

    private SortedTree<String, ArticleLedger> ledgers = SortedTree.empty();
    private SortedTree<TimedKey, Booking> due = SortedTree.empty();
    private SortedTree<TimedKey, Booking> others = SortedTree.empty();
    private SortedTree<TimedKey, Booking> undecided = SortedTree.empty();
    private SortedTree<TimedKey, Shipment> dueShipments = SortedTree.empty();
    private SortedTree<TimedKey, Shipment> doneShipments = SortedTree.empty();

    SortedTree<String, ArticleLedger> ledgers() {
        return ledgers;
    }

    /** Returns the oversold orders whose action has not run. */
    SortedTree<TimedKey, Booking> due() {
        return due;
    }

    /** Returns the bookings that are not {@link #due}. */
    SortedTree<TimedKey, Booking> others() {
        return others;
    }

    /** Returns the orders that are neither cancelled nor marked as oversold, and have no shipment. */
    SortedTree<TimedKey, Booking> undecided() {
        return undecided;
    }

    SortedTree<TimedKey, Shipment> dueShipments() {
        return dueShipments;
    }

    SortedTree<TimedKey, Shipment> doneShipments() {
        return doneShipments;
    }

    ArticleLedger ledger(String article) {
        ArticleLedger found = ledgers.get(article);
        return found == null ? ArticleLedger.EMPTY : found;
    }

    /* A ledger lacks the movements that its balance covers, so it cannot go back, as after a restore. */
    @Override
    public boolean canApply(List<Change> changes) {
        for (Change change : changes) {
            Balance before = Balance.LAYOUT.read(change.before());
            if (before != null
                    && !Balance.orNone(Balance.LAYOUT.read(change.after())).covers(before.until())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public StockIndex with(List<Change> changes) {
        StockIndex next = new StockIndex();
        next.ledgers = ledgers;
        next.due = due;
        next.others = others;
        next.undecided = undecided;
        next.dueShipments = dueShipments;
        next.doneShipments = doneShipments;
        Map<String, ArticleLedger> changed = new HashMap<>();
        for (Change change : changes) {
            String key = change.key();
            Balance balance = Balance.LAYOUT.read(change.after());
            Booking before = Booking.LAYOUT.read(change.before());
            Booking after = Booking.LAYOUT.read(change.after());
            if (balance != null) {
                edit(changed, key, ledger -> ledger.from(balance));
            }
            if (before != null) {
                edit(changed, Booking.balanceKey(key), ledger -> ledger.without(key, before));
                next.remove(new TimedKey(before.end(), key), before);
            }
            if (after != null) {
                edit(changed, Booking.balanceKey(key), ledger -> ledger.with(key, after, true));
                next.add(new TimedKey(after.end(), key), after);
            }
            next.replace(key, Shipment.LAYOUT.read(change.before()), Shipment.LAYOUT.read(change.after()));
        }
        for (Map.Entry<String, ArticleLedger> entry : changed.entrySet()) {
            ArticleLedger ledger = entry.getValue().decided();
            next.ledgers = ledger.equals(ArticleLedger.EMPTY)
                    ? next.ledgers.without(entry.getKey())
                    : next.ledgers.with(entry.getKey(), ledger);
        }
        return next;
    }

    private void edit(Map<String, ArticleLedger> changed, String article, UnaryOperator<ArticleLedger> change) {
        changed.put(article, change.apply(changed.computeIfAbsent(article, this::ledger)));
    }

    private void remove(TimedKey place, Booking booking) {
        if (booking.stage() == Booking.OVERSOLD) {
            due = due.without(place);
        } else {
            others = others.without(place);
            undecided = booking.isOpenOrder() ? undecided.without(place) : undecided;
        }
    }

    private void add(TimedKey place, Booking booking) {
        if (booking.stage() == Booking.OVERSOLD) {
            due = due.with(place, booking);
        } else {
            others = others.with(place, booking);
            if (booking.isOpenOrder() && dueShipments.get(place) == null && doneShipments.get(place) == null) {
                undecided = undecided.with(place, booking);
            }
        }
    }

    private void replace(String key, @Nullable Shipment before, @Nullable Shipment after) {
        if (before != null) {
            TimedKey place = new TimedKey(before.time(), Booking.sibling(key, Booking.ORDER));
            dueShipments = dueShipments.without(place);
            doneShipments = doneShipments.without(place);
            Booking order = others.get(place);
            undecided = order != null && order.isOpenOrder() ? undecided.with(place, order) : undecided;
        }
        if (after != null) {
            TimedKey place = new TimedKey(after.time(), Booking.sibling(key, Booking.ORDER));
            dueShipments = after.isDone() ? dueShipments : dueShipments.with(place, after);
            doneShipments = after.isDone() ? doneShipments.with(place, after) : doneShipments;
            undecided = undecided.without(place);
        }
    }
}
