// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Comparator;
import java.util.Optional;
import org.crdt4j.causality.Reissuable;

/** Keeps the greatest value of a total order. */
record ExtremeLattice<V>(Comparator<? super V> order) implements Lattice<Optional<V>>, Reissuable.SelfContained {

    @Override
    public Optional<V> bottom() {
        return Optional.empty();
    }

    @Override
    public Optional<V> join(Optional<V> one, Optional<V> other) {
        return other.isEmpty() || (one.isPresent() && compare(one.get(), other.get()) >= 0) ? one : other;
    }

    /* Decimals of different scale, for instance, are equal by compareTo but not by equals; all replicas must prefer the same one. */
    private int compare(V one, V other) {
        int byOrder = byOrder(one, other);
        if (byOrder != 0 || one.equals(other)) {
            return byOrder;
        }
        int byText = one.toString().compareTo(other.toString());
        if (byText == 0) {
            throw new IllegalArgumentException("two unequal values have the same order and the same toString: " + one
                    + "; give " + one.getClass().getName() + " an order that agrees with equals");
        }
        return byText;
    }

    /* a peer may send a value of another class; the result must still be the same at all replicas */
    private int byOrder(V one, V other) {
        try {
            return order.compare(one, other);
        } catch (ClassCastException mixed) {
            return one.getClass().getName().compareTo(other.getClass().getName());
        }
    }

    @Override
    public WireFormat<Optional<V>> format() {
        return WireFormat.optional(WireFormat.compared());
    }
}
