// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.error.InsufficientRightsException;

/**
 * A handle of a counter that never falls below 0: stock, a budget, free seats. An increment gives the replica the same number of rights to
 * decrement, which it can transfer. A decrement beyond its own rights is refused immediately, without network traffic;
 * {@link #requestRights} gets more rights from other replicas. Thread-safe. See {@link BoundedCounter}.
 */
public final class ReplicatedBoundedCounter extends CounterHandle {

    private final ReplicatedObject<BoundedCounter, ?, ValueChange<BigInteger>> object;

    ReplicatedBoundedCounter(ReplicatedObject<BoundedCounter, ?, ValueChange<BigInteger>> object) {
        super(object);
        this.object = object;
    }

    @Override
    public BigInteger bigValue() {
        return object.ask(BoundedCounter::bigValue);
    }

    /**
     * Adds a number, and gives this replica as many rights.
     *
     * @param amount the number to add, 0 or more; 0 does nothing
     * @throws IllegalArgumentException if the amount is negative
     * @throws ArithmeticException if this replica's total increments would not fit into a {@code long}; the counter is then unchanged
     */
    @Override
    public void increment(long amount) {
        object.update(counter -> counter.increment(amount));
    }

    /**
     * Subtracts one.
     *
     * @throws InsufficientRightsException if this replica has no rights left; the counter is then unchanged
     */
    public void decrement() {
        decrement(1);
    }

    /**
     * Subtracts a number, and uses up as many rights.
     *
     * @param amount the number to add, 0 or more; 0 does nothing
     * @throws IllegalArgumentException if the amount is negative
     * @throws InsufficientRightsException if this replica has too few rights; the counter is then unchanged
     * @throws ArithmeticException if this replica's total decrements would not fit into a {@code long}; the counter is then unchanged
     */
    public void decrement(long amount) {
        object.update(counter -> counter.decrement(amount));
    }

    /**
     * Ensures that this replica has a number of rights: requests the missing ones from other replicas, the richest first, and waits for their transfers.
     *
     * <pre>{@code
     * if (stock.requestRights(3, Duration.ofSeconds(2))) {
     *     stock.decrement(3);
     * }
     * }</pre>
     *
     * <p>Another thread may use the rights first, so {@link #decrement(long)} can still refuse. The replicas must be connected. Replicas of releases
     * without this method do not answer, and the next ones are then asked.
     *
     * @param amount the number of rights that this replica should have, 0 or more
     * @param timeout how long to wait
     * @return whether it has them; false immediately if all replicas together have fewer, as far as it is known here
     * @throws IllegalArgumentException if the amount is negative
     * @throws IllegalStateException inside an update or a query, or if the replica is closed
     * @throws InterruptedException if the thread was interrupted
     */
    public boolean requestRights(long amount, Duration timeout) throws InterruptedException {
        if (amount < 0) {
            throw new IllegalArgumentException("the amount must not be negative: " + amount);
        }
        return object.requestRights(amount, timeout);
    }

    /**
     * Transfers rights to another replica, which can use them once it receives the change; this one loses them immediately. {@link #requestRights}
     * works in the other direction.
     *
     * @param amount the number of rights, 0 or more
     * @param to the {@link Replica#id} of the other replica
     * @throws IllegalArgumentException if the amount is negative, or if the other replica is this one
     * @throws InsufficientRightsException if this replica has too few rights; nothing is transferred
     * @throws ArithmeticException if the total transferred to that replica would not fit into a {@code long}; nothing is transferred
     */
    public void transfer(long amount, ReplicaId to) {
        object.update(counter -> counter.transfer(amount, to));
    }

    /**
     * Gives an heir the rights of a replica that is gone. {@link Replica#reclaimRights} does this for all counters, and has the rules.
     * Concurrent calls that name the same heir can never be spent twice, even while the callers are cut off from each other.
     *
     * @param gone the replica, a key of {@link #rights}
     * @param heir the {@link Replica#id} of the replica that gets the rights; this one or another
     * @return the number of rights, 0 if that replica has none
     * @throws IllegalArgumentException if the gone replica is this one or the heir
     */
    public BigInteger reclaimRights(ReplicaId gone, ReplicaId heir) {
        return object.change(counter -> {
            BigInteger rights = counter.rights().getOrDefault(gone, BigInteger.ZERO);
            counter.reclaim(gone, heir);
            return rights;
        });
    }

    /**
     * Returns how many rights replicas have used that a reclaim gave to another one. The counter may be oversold by their sum, although its
     * value never shows less than 0. A {@link #transfer} to such a replica settles its overdraft.
     *
     * <p>Until an overdraft is settled, the replica that got the reclaimed rights has that many rights fewer.
     *
     * @return an immutable copy: the overdraft of each replica that has one; usually empty
     */
    public Map<ReplicaId, BigInteger> overdrafts() {
        return object.ask(BoundedCounter::overdrafts);
    }

    /** Returns the rights that this replica can use or transfer now. */
    public BigInteger ownRights() {
        return object.ask(BoundedCounter::ownRights);
    }

    /**
     * Returns the rights of each replica, as far as they are known here.
     *
     * @return an immutable copy: the rights of each replica that has any, or had any
     */
    public Map<ReplicaId, BigInteger> rights() {
        return object.ask(BoundedCounter::rights);
    }

    /**
     * Returns the replica that {@link #requestRights} asks first.
     *
     * @return the other replica with the most rights, as far as it is known here; empty if none has any
     */
    public Optional<ReplicaId> richest() {
        return object.ask(BoundedCounter::richest);
    }
}
