// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.List;

/**
 * Says that an order is served for good. Its key is {@code article/id/served}. It has all that the action needs, so
 * that a failing action does not keep the order out of the balance.
 *
 * @param time the time of the order
 * @param isDone whether the action has run, or is not needed any more
 */
record Shipment(Instant time, int units, boolean isDone) implements Summary<Shipment> {

    static final Layout<Shipment> LAYOUT = new Layout<>(
            9, stored -> new Shipment((Instant) stored.get(1), (Integer) stored.get(2), (Boolean) stored.get(3)));

    static String key(String orderKey) {
        return Booking.sibling(orderKey, "served");
    }

    Shipment done() {
        return new Shipment(time, units, true);
    }

    /* As between two bookings, the earlier and then the larger order counts. */
    @Override
    public Shipment join(Shipment other) {
        Shipment first = (time.equals(other.time) ? units >= other.units : time.isBefore(other.time)) ? this : other;
        return new Shipment(first.time, first.units, isDone || other.isDone);
    }

    @Override
    public List<?> stored() {
        return LAYOUT.of(time, units, isDone);
    }
}
