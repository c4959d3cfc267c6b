// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.math.BigInteger;
import org.crdt4j.crdt.ValueChange;

/** Base class of the handles of counters. Concurrent changes all count. Thread-safe. */
public abstract sealed class CounterHandle extends Handle<Long, ValueChange<BigInteger>>
        permits ReplicatedCounter, ReplicatedPnCounter, ReplicatedGrowOnlyCounter, ReplicatedBoundedCounter {

    CounterHandle(ReplicatedObject<?, ?, ValueChange<BigInteger>> object) {
        super(object);
    }

    /**
     * Returns the value.
     *
     * @throws ArithmeticException if it does not fit into a {@code long}; then use {@link #bigValue}
     */
    public final long value() {
        return lookUpImmutableValue();
    }

    /**
     * Returns the value, which never overflows.
     *
     * @return the current value, of any size
     */
    public abstract BigInteger bigValue();

    /**
     * Adds one.
     *
     * @throws ArithmeticException if this replica's total would not fit into a {@code long}; the counter is then unchanged
     */
    public final void increment() {
        increment(1);
    }

    /**
     * Adds a number.
     *
     * @param amount the number to add; 0 does nothing
     * @throws ArithmeticException if this replica's total would not fit into a {@code long}; the counter is then unchanged
     */
    public abstract void increment(long amount);

    @Override
    public String toString() {
        return name() + "=" + bigValue();
    }
}
