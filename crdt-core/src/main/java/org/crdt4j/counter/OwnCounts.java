// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.LiveMaxima;
import org.crdt4j.internal.Maxima;

/** The totals of all replicas, with fast access to the row of this one. The fields are a stored format, see {@link CounterFields}. */
final class OwnCounts {

    private final ReplicaId replica;
    private final LiveMaxima counts;
    /* the last known index of this replica's row, or negative; rows inserted since may have moved it */
    private int home = -1;

    OwnCounts(ReplicaId replica, Maxima totals) {
        this.replica = replica;
        this.counts = new LiveMaxima(totals);
    }

    ReplicaId replica() {
        return replica;
    }

    LiveMaxima all() {
        return counts;
    }

    /** Returns the total of this replica. */
    private long own(int column) {
        return totalAt(ownRow(), column);
    }

    private long totalAt(int row, int column) {
        return row < 0 ? counts.get(replica.id(), replica.incarnation(), column) : counts.value(row, column);
    }

    private int ownRow() {
        if (!counts.isAt(home, replica.id(), replica.incarnation())) {
            home = counts.indexOf(replica.id(), replica.incarnation());
        }
        return home;
    }

    /**
     * Adds a positive number to the total of this replica.
     *
     * @return its new total
     * @throws ArithmeticException if that does not fit into a {@code long}; the total is then unchanged
     */
    long add(int column, long amount) {
        int row = ownRow();
        long raised = Math.addExact(totalAt(row, column), amount);
        if (row >= 0) {
            counts.set(row, column, raised);
        } else {
            counts.raise(replica.id(), replica.incarnation(), column, raised);
        }
        return raised;
    }

    void checkInvariants() {
        counts.checkInvariants();
        if (own(0) != counts.snapshot().get(replica.id(), replica.incarnation(), 0)) {
            throw new IllegalStateException("the own row of " + replica + " is not at " + home);
        }
    }
}
