// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.DotlessCrdt;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.internal.LiveMaxima;
import org.crdt4j.internal.Maxima;
import org.crdt4j.platform.Exact;
import org.jspecify.annotations.Nullable;

/** Internal: a counter whose state is the total increments of each replica and, if it has two columns, the total decrements. */
@InternalApi
public abstract sealed class TotalsCounter<D extends Delta<D>> extends DotlessCrdt<D, ValueChange<BigInteger>>
        permits GrowOnlyCounter, PnCounter {

    static final int UP = 0;
    static final int DOWN = 1;

    /* Until the first join, these three fields are the whole counter. From then on, only `counts` is valid. Reading changes none of them,
     * since several threads may read at the same time. */
    private final ReplicaId replica;
    private long up;
    private long down;
    private @Nullable OwnCounts counts;

    TotalsCounter(ReplicaId replicaId) {
        replica = Objects.requireNonNull(replicaId, "replicaId");
    }

    /** Returns 2 if the counter has decrements, and otherwise 1. */
    abstract int columns();

    /** Returns the delta with one total of a replica, which is positive. */
    abstract D deltaOf(ReplicaId origin, int column, long total);

    /** Raises the totals of a table to those of a delta, and returns whether any was lower there. */
    abstract boolean joinInto(LiveMaxima table, D delta);

    final ReplicaId replica() {
        return counts == null ? replica : counts.replica();
    }

    final int writers() {
        if (counts != null) {
            return counts.all().size();
        }
        return (up | down) == 0 ? 0 : 1;
    }

    final long count() {
        if (counts == null) {
            return up - down;
        }
        long ups = counts.all().smallSum(UP);
        long downs = columns() > DOWN ? counts.all().smallSum(DOWN) : 0;
        return ups >= 0 && downs >= 0 ? ups - downs : Exact.toCount(bigCount(), "bigValue()");
    }

    final BigInteger bigCount() {
        if (counts == null) {
            return BigInteger.valueOf(up - down);
        }
        BigInteger ups = counts.all().sum(UP);
        return columns() > DOWN ? ups.subtract(counts.all().sum(DOWN)) : ups;
    }

    final Maxima totals() {
        if (counts != null) {
            return counts.all().snapshot();
        } else if (writers() == 0) {
            return Maxima.empty(columns());
        }
        return columns() > DOWN
                ? Maxima.of(replica.id(), replica.incarnation(), up, down)
                : Maxima.of(replica.id(), replica.incarnation(), up);
    }

    /**
     * Adds a number that is not negative to a total of this replica, and returns the delta.
     *
     * @throws ArithmeticException if the total would not fit into a {@code long}; the counter is then unchanged
     */
    final D add(int column, long amount) {
        if (amount == 0) {
            return newEmpty().state();
        }
        BigInteger before = hasObserver() ? bigCount() : null;
        long total;
        if (counts != null) {
            total = counts.add(column, amount);
        } else if (column == UP) {
            total = Math.addExact(up, amount);
            up = total;
        } else {
            total = Math.addExact(down, amount);
            down = total;
        }
        report(before);
        return collect(deltaOf(replica(), column, total));
    }

    final boolean raiseTo(D delta) {
        checkJoin();
        if (delta.isBottom()) {
            return false;
        }
        BigInteger before = hasObserver() ? bigCount() : null;
        if (counts == null) {
            counts = new OwnCounts(replica, totals());
        }
        boolean grew = joinInto(counts.all(), delta);
        report(before);
        return grew;
    }

    private void report(@Nullable BigInteger before) {
        if (before != null) {
            notifyObserver(ValueChange.between(before, bigCount()));
        }
    }

    final void checkTotals() {
        if (counts != null) {
            counts.checkInvariants();
        }
    }
}
