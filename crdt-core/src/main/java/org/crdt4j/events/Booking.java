// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one order, delivery or adjustment. Its key is {@code article/id/} and that word.
 *
 * @param time the time of the event; until an order has come, the time of its cancellation
 * @param units positive for a delivery, negative for an order, and 0 until the order has come; any for an adjustment
 * @param cancellableMillis for how long an order can be cancelled; it is stored, so that no setting changes a decision
 * @param stage {@link #OPEN}, {@link #OVERSOLD} or {@link #HANDLED}. That an order is served is computed, never stored
 * @param isAdjustment whether its units apply whatever the stock is
 */
record Booking(
        Instant time,
        int units,
        long cancellableMillis,
        @Nullable Instant cancelled,
        int stage,
        boolean isAdjustment) implements Summary<Booking> {

    static final String ORDER = "order";
    static final String DELIVERY = "delivery";
    static final String ADJUSTMENT = "adjustment";

    static final int OPEN = 0;
    static final int OVERSOLD = 1;
    static final int HANDLED = 2;

    /* It follows the number of the bookings. Release 0.8.0 would skip another first number, and fold a balance without these units.
     * It throws at this one instead, before it shows or settles anything. */
    private static final int LAYOUT_OF_ADJUSTMENT = 8;

    static final Layout<Booking> LAYOUT = new Layout<>(4, Booking::read);

    private static final Comparator<Booking> PRECEDENCE = Comparator.<Booking, Boolean>comparing(
                    booking -> booking.units == 0)
            .thenComparing(Booking::time)
            .thenComparingInt(Booking::units)
            .thenComparingLong(Booking::cancellableMillis);

    private static Booking read(List<?> stored) {
        return stored.get(1).equals(LAYOUT_OF_ADJUSTMENT)
                ? new Booking((Instant) stored.get(2), (Integer) stored.get(3), 0, null, OPEN, true)
                : new Booking(
                        (Instant) stored.get(1),
                        (Integer) stored.get(2),
                        (Long) stored.get(3),
                        (Instant) stored.get(4),
                        (Integer) stored.get(5),
                        false);
    }

    static String key(String article, String id, String kind) {
        return Balance.key(article) + "/" + Keys.escaped(Keys.checked(id, "id")) + "/" + kind;
    }

    /** Returns the key with the same article and ID, and another last part. */
    static String sibling(String key, String kind) {
        return key.substring(0, key.lastIndexOf('/') + 1) + kind;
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

    /** Whether it is an order that has come. */
    boolean isOrder() {
        return units < 0 && !isAdjustment;
    }

    /** Whether it is an order that is neither cancelled nor marked as oversold. */
    boolean isOpenOrder() {
        return isOrder() && stage == OPEN && !isCancelled();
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
        return new Booking(time, units, cancellableMillis, cancelled, newStage, isAdjustment);
    }

    @Override
    public Booking join(Booking other) {
        Booking first = PRECEDENCE.compare(this, other) <= 0 ? this : other;
        return new Booking(
                first.time,
                first.units,
                first.cancellableMillis,
                Summary.first(cancelled, other.cancelled, Comparator.<Instant>naturalOrder()),
                Math.max(stage, other.stage),
                isAdjustment);
    }

    @Override
    public List<?> stored() {
        return isAdjustment
                ? LAYOUT.of(LAYOUT_OF_ADJUSTMENT, time, units)
                : LAYOUT.of(time, units, cancellableMillis, cancelled, stage);
    }
}
