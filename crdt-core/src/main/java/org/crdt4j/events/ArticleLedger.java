// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The balance of one article, and the movements after it with their provisional decisions. */
record ArticleLedger(Balance balance, @Nullable MovementTree movements) {

    static final ArticleLedger EMPTY = new ArticleLedger(Balance.NONE, null);

    long available() {
        return balance.units() + MovementTree.sum(movements);
    }

    boolean isServed(String key, Booking order) {
        Movement found = MovementTree.find(movements, Movement.of(key, order, true));
        return order.counts() && (found == null || found.isApplied());
    }

    /** Returns whether {@link #before} has anything. It allocates nothing. */
    boolean hasBefore(Instant limit, boolean onlyUnserved) {
        Movement first = MovementTree.first(movements, onlyUnserved);
        return first != null && first.time().isBefore(limit);
    }

    /** Returns a batch of the earliest movements before a time. It does not end between two with equal times. */
    List<Movement> before(Instant limit, boolean onlyUnserved) {
        List<Movement> batch = new ArrayList<>();
        MovementTree.visit(movements, onlyUnserved, next -> {
            boolean fits = batch.size() < EventTable.BATCH
                    || batch.get(batch.size() - 1).time().equals(next.time());
            return fits && next.time().isBefore(limit) && batch.add(next);
        });
        return batch;
    }

    ArticleLedger with(String key, Booking booking, boolean isApplied) {
        MovementTree next = movements;
        for (Movement movement : Movement.allOf(key, booking, isApplied)) {
            if (booking.counts() && !balance.covers(movement.time())) {
                next = MovementTree.with(next, movement);
            }
        }
        return new ArticleLedger(balance, next);
    }

    ArticleLedger without(String key, Booking booking) {
        MovementTree next = movements;
        for (Movement movement : Movement.allOf(key, booking, true)) {
            next = MovementTree.without(next, movement);
        }
        return new ArticleLedger(balance, next);
    }

    /** Takes a balance that is not earlier. An order that it covers and that is not marked as oversold was served. */
    ArticleLedger from(Balance later) {
        ArticleLedger next = new ArticleLedger(later, movements);
        while (next.movements != null && later.covers(next.movements.first().time())) {
            Movement first = next.movements.first();
            next = next.without(first.key(), first.booking()).with(first.key(), first.booking(), true);
        }
        return next;
    }

    /** Corrects the decisions. Each depends only on earlier ones, so none is corrected twice. */
    ArticleLedger decided() {
        ArticleLedger next = this;
        Movement wrong;
        while ((wrong = MovementTree.firstWrong(next.movements, balance.units())) != null) {
            next = next.with(wrong.key(), wrong.booking(), !wrong.isApplied());
        }
        return next;
    }
}
