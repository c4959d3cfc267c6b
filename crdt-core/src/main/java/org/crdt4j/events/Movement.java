// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.List;

/**
 * A change of an article's stock at one time.
 *
 * @param isApplied false for an order that lacks stock, and for the cancellation of such an order
 */
record Movement(Instant time, Kind kind, String key, Booking booking, boolean isApplied) {

    /** The kinds, in the order in which they take effect at equal times. */
    enum Kind {
        DELIVERY,
        ADJUSTMENT,
        CANCELLATION,
        ORDER
    }

    /** Returns the delivery, adjustment or order itself. */
    static Movement of(String key, Booking booking, boolean isApplied) {
        Kind kind = booking.isAdjustment() ? Kind.ADJUSTMENT : booking.units() > 0 ? Kind.DELIVERY : Kind.ORDER;
        return new Movement(booking.time(), kind, key, booking, isApplied);
    }

    /** Returns that, and its cancellation if it has one. */
    static List<Movement> allOf(String key, Booking booking, boolean isApplied) {
        Movement first = of(key, booking, isApplied);
        return booking.isCancelled()
                ? List.of(first, new Movement(booking.end(), Kind.CANCELLATION, key, booking, isApplied))
                : List.of(first);
    }

    long effect() {
        if (!isApplied) {
            return 0;
        }
        return kind == Kind.CANCELLATION ? -booking.units() : booking.units();
    }

    /** Compares the times, then the kinds, and then the IDs. */
    int comparePlace(Movement other) {
        int order = time.compareTo(other.time);
        order = order != 0 ? order : kind.compareTo(other.kind);
        return order != 0 || key.equals(other.key) ? order : Booking.id(key).compareTo(Booking.id(other.key));
    }
}
