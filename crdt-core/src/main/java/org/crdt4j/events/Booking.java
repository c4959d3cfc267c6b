// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one order or delivery. Its key is {@code article/id/order} or {@code article/id/delivery}.
 *
 * @param time the time of the event; until an order has come, the time of its cancellation
 * @param units positive for a delivery, negative for an order, and 0 until the order has come
 * @param cancellableMillis for how long an order can be cancelled; it is stored, so that no setting changes a decision
 * @param stage {@link #OPEN}, {@link #OVERSOLD} or {@link #HANDLED}. That an order is served is computed, never stored
 */
record Booking(
        Instant time,
        int units,
        long cancellableMillis,
        @Nullable Instant cancelled,
        int stage) implements Summary<Booking> {

    static final int OPEN = 0;
    static final int OVERSOLD = 1;
    static final int HANDLED = 2;

    static final Layout<Booking> LAYOUT = new Layout<>(
            4,
            stored -> new Booking(
                    (Instant) stored.get(1),
                    (Integer) stored.get(2),
                    (Long) stored.get(3),
                    (Instant) stored.get(4),
                    (Integer) stored.get(5)));

    private static final Comparator<Booking> PRECEDENCE = Comparator.<Booking, Boolean>comparing(
                    booking -> booking.units == 0)
            .thenComparing(Booking::time)
            .thenComparingInt(Booking::units)
            .thenComparingLong(Booking::cancellableMillis);

    static String key(String article, String id, boolean isOrder) {
        return Balance.key(article) + "/" + Keys.escaped(Keys.checked(id, "id")) + (isOrder ? "/order" : "/delivery");
    }

    static String balanceKey(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    static String id(String key) {
        return Keys.unescaped(key.substring(key.indexOf('/') + 1, key.lastIndexOf('/')));
    }

    /** Whether it takes part in the computation of the stock. */
    boolean counts() {
        return units != 0 && stage == OPEN;
    }

    boolean isCancellableAt(Instant moment) {
        return units == 0 || !moment.isAfter(time.plusMillis(cancellableMillis));
    }

    boolean isCancelled() {
        return units != 0 && cancelled != null && isCancellableAt(cancelled);
    }

    /** Returns the time of its last effect. A cancellation takes effect after its order, whatever the clocks say. */
    Instant end() {
        return cancelled != null && isCancelled() ? Summary.later(cancelled, time.plusNanos(1)) : time;
    }

    Booking at(int newStage) {
        return new Booking(time, units, cancellableMillis, cancelled, newStage);
    }

    @Override
    public Booking join(Booking other) {
        Booking first = PRECEDENCE.compare(this, other) <= 0 ? this : other;
        return new Booking(
                first.time,
                first.units,
                first.cancellableMillis,
                Summary.first(cancelled, other.cancelled, Comparator.<Instant>naturalOrder()),
                Math.max(stage, other.stage));
    }

    @Override
    public List<?> stored() {
        return LAYOUT.of(time, units, cancellableMillis, cancelled, stage);
    }
}
