// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.crdt4j.internal.SortedTree;

/**
 * The ledgers by the keys of their balances, and the bookings by the time of their last effect.
 *
 * @param due the oversold orders whose action has not run
 * @param others all other bookings
 */
record StockIndex(
        SortedTree<String, ArticleLedger> ledgers,
        SortedTree<TimedKey, Booking> due,
        SortedTree<TimedKey, Booking> others)
        implements Index<StockIndex> {

    static final StockIndex EMPTY = new StockIndex(SortedTree.empty(), SortedTree.empty(), SortedTree.empty());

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
        Map<String, ArticleLedger> changed = new HashMap<>();
        BiConsumer<String, UnaryOperator<ArticleLedger>> edit =
                (article, change) -> changed.put(article, change.apply(changed.computeIfAbsent(article, this::ledger)));
        StockIndex next = this;
        for (Change change : changes) {
            String key = change.key();
            Balance balance = Balance.LAYOUT.read(change.after());
            Booking before = Booking.LAYOUT.read(change.before());
            Booking after = Booking.LAYOUT.read(change.after());
            if (balance != null) {
                edit.accept(key, ledger -> ledger.from(balance));
            }
            if (before != null) {
                edit.accept(Booking.balanceKey(key), ledger -> ledger.without(key, before));
                next = next.inGroupOf(before, group -> group.without(new TimedKey(before.end(), key)));
            }
            if (after != null) {
                edit.accept(Booking.balanceKey(key), ledger -> ledger.with(key, after, true));
                next = next.inGroupOf(after, group -> group.with(new TimedKey(after.end(), key), after));
            }
        }
        SortedTree<String, ArticleLedger> all = ledgers;
        for (Map.Entry<String, ArticleLedger> entry : changed.entrySet()) {
            ArticleLedger ledger = entry.getValue().decided();
            all = ledger.equals(ArticleLedger.EMPTY) ? all.without(entry.getKey()) : all.with(entry.getKey(), ledger);
        }
        return new StockIndex(all, next.due, next.others);
    }

    private StockIndex inGroupOf(Booking booking, UnaryOperator<SortedTree<TimedKey, Booking>> change) {
        return booking.stage() == Booking.OVERSOLD
                ? new StockIndex(ledgers, change.apply(due), others)
                : new StockIndex(ledgers, due, change.apply(others));
    }
}
