// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.math.BigInteger;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;

/**
 * A counter that only goes up, operation-based (op-based G-counter).
 *
 * <p>Concurrent increments all count. The value has no upper bound, see {@link #bigValue()}. An operation with a negative amount is
 * refused, whichever replica sends it.
 *
 * <p>Its operations have to be delivered exactly once, and those of each replica in their order, which {@link CausalDelivery} ensures.
 * Every operation takes O(1), and the state is two numbers for each replica that counts. Not thread-safe.
 *
 * <p>Shapiro, Preguica, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types", 2011.
 */
public final class OpGrowOnlyCounter implements OpCrdt<OpPnCounter.Add, Sums, ValueChange<BigInteger>> {

    private static final OpType<OpGrowOnlyCounter, OpPnCounter.Add, Sums> TYPE = new OpType<>(
            "op-grow-only-counter",
            Sums.none(),
            OpGrowOnlyCounter::new,
            OpPnCounter.type().format(),
            Sums.format());

    private final OpPnCounter counter = new OpPnCounter();

    /** Creates a counter at 0. */
    public OpGrowOnlyCounter() {}

    /**
     * Returns the type descriptor.
     *
     * @return the descriptor
     */
    public static OpType<OpGrowOnlyCounter, OpPnCounter.Add, Sums> type() {
        return TYPE;
    }

    /**
     * Returns the sum of all increments, as a {@code long}.
     *
     * @return the value
     * @throws ArithmeticException if the value does not fit; then use {@link #bigValue()}
     */
    @Override
    public Long value() {
        return counter.value();
    }

    /**
     * Returns the sum of all increments.
     *
     * @return the value, of any size
     */
    public BigInteger bigValue() {
        return counter.bigValue();
    }

    /**
     * Prepares to add 1.
     *
     * @return the operation
     */
    public OpPnCounter.Add increment() {
        return increment(1);
    }

    /**
     * Prepares to add a number.
     *
     * @param amount the number to add, 0 or more
     * @return the operation
     * @throws IllegalArgumentException if the amount is negative
     */
    public OpPnCounter.Add increment(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException(
                    "this counter only grows: " + amount + "; use an OpPnCounter to decrement");
        }
        return new OpPnCounter.Add(amount);
    }

    /** Refuses a negative amount. */
    @Override
    public void validate(OpPnCounter.Add operation) {
        if (operation.amount() < 0) {
            throw new CorruptDataException(
                    "an operation takes " + operation.amount() + " from a counter that only grows");
        }
    }

    @Override
    public void effect(Tagged<OpPnCounter.Add> operation) {
        counter.effect(operation);
    }

    /** Returns the total of each replica. Takes O(replicas). */
    @Override
    public Sums state() {
        return counter.state();
    }

    @Override
    public boolean join(Sums state) {
        return counter.join(state);
    }

    /** Does nothing: the state has no smaller form. */
    @Override
    public void compact(VersionVector stable) {
        counter.compact(stable);
    }

    @Override
    public void observe(@Nullable Consumer<? super ValueChange<BigInteger>> observer) {
        counter.observe(observer);
    }

    @Override
    public boolean isDeletable() {
        return true;
    }

    @Override
    public void reportDeletion(Consumer<? super ValueChange<BigInteger>> receiver) {
        counter.reportDeletion(receiver);
    }

    @Override
    public void checkInvariants() {
        counter.checkInvariants();
    }

    /** Equal if the same operations of each replica are in effect: compares the states, regardless of the replica. */
    @Override
    public boolean equals(Object object) {
        return object instanceof OpGrowOnlyCounter other && counter.equals(other.counter);
    }

    @Override
    public int hashCode() {
        return counter.hashCode();
    }

    @Override
    public String toString() {
        return "OpGrowOnlyCounter[" + bigValue() + "]";
    }
}
