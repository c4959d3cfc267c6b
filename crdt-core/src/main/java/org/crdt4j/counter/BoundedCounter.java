// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.platform.Exact;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A counter that never falls below 0, at any replica at any time (bounded counter, escrow): stock that must not be oversold, a budget, free
 * seats.
 *
 * <p>A replica that increments gets the same number of rights to decrement, and can transfer rights to another replica. A decrement uses
 * only the replica's own rights and needs no communication; without enough rights it is refused, even if the value would allow it. So
 * concurrent decrements all count, and together they never exceed the increments. Concurrent increments and transfers all count too.
 *
 * <p><b>The merge.</b> The state has the totals of the rights that each replica has created, given to each other replica, and used. They
 * only grow, and {@link Rights#join} takes the greater one of each.
 *
 * <p>This type is also known as {@index B-Counter}.
 *
 * <p>Request rights from the {@linkplain #richest() richest} peer before your own run out. Transferred rights can be used once the transfer
 * has arrived. The rights of a replica that has left permanently can be {@linkplain #reclaim reclaimed}. A replica
 * that has lost its state must not continue under its old replica ID.
 *
 * <p>Deltas may arrive in any order, late and repeatedly; a lost delta is superseded by any later one of the same kind. If a decrement
 * arrives before the increment or transfer that it relies on, the value shows 0 until that has arrived. The state has one number for each
 * replica that counted and one for each pair of replicas with a transfer. A change, the value and the replica's own rights take O(log
 * state); {@link #rights} and {@link #richest} take O(replicas). The total that one replica increments, transfers to one other replica, or
 * decrements must fit into a {@code long}; sums over replicas may exceed it. Not thread-safe.
 *
 * <p>Balegas et al., "Extending Eventually Consistent Cloud Databases for Enforcing Numeric Invariants", 2015.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings({"serial", "InvalidInlineTag"}) // no field is written; Error Prone lacks the index tag
public final class BoundedCounter extends LatticeCrdt<Rights, ValueChange<BigInteger>>
        implements Mergeable<BoundedCounter>, SerializableObject {

    /* rights(i) = R[i][i] + sum of R[j][i] - sum of R[i][j] - U[i]. Replica i knows its own row and U[i] exactly, but may not have received
     * every transfer to it. It may underestimate its rights but never overestimates them, so every decrement is covered. Another replica
     * may receive a decrement before the increment that covers it; sums are then limited to 0. */

    private static final CrdtType<BoundedCounter, Rights, ValueChange<BigInteger>> TYPE =
            new LatticeType<>("bounded-counter", Rights.none(), BoundedCounter::new, Rights.format());

    private final ReplicaId replica;
    private final ReplicaContext context;

    /** Creates a counter at 0, without rights. It has a replica ID of its own. */
    public BoundedCounter() {
        this(ReplicaContext.forOneObject());
    }

    /** Creates a counter at 0, without rights. It writes under the given replica ID, for which {@link Mergeable#fork(ReplicaId)} has the conditions. */
    public BoundedCounter(ReplicaId replicaId) {
        this(ReplicaContext.forOneObject(replicaId));
    }

    /**
     * Creates a counter at 0, without rights.
     *
     * @param replicaContext the replica ID, clock and context of its replica
     */
    public BoundedCounter(ReplicaContext replicaContext) {
        super(Rights.none());
        replica = replicaContext.replica();
        context = replicaContext;
    }

    /** Returns the type descriptor. */
    public static CrdtType<BoundedCounter, Rights, ValueChange<BigInteger>> type() {
        return TYPE;
    }

    @Override
    public CrdtType<BoundedCounter, ?, ?> crdtType() {
        return type();
    }

    @Override
    public BoundedCounter merge(BoundedCounter other) {
        return Mergeable.super.merge(other);
    }

    @InternalApi
    @Override
    public int replicaIdCount() {
        return state().replicaIdCount();
    }

    /**
     * Returns the increments minus the decrements, as a {@code long}.
     *
     * @return the value, never negative
     * @throws ArithmeticException if the value does not fit; then use {@link #bigValue()}
     */
    @Override
    public Long value() {
        return Exact.toCount(bigValue(), "bigValue()");
    }

    /**
     * Returns the increments minus the decrements.
     *
     * @return the value, of any size, never negative
     */
    public BigInteger bigValue() {
        return value(state());
    }

    private static BigInteger value(Rights state) {
        return state.balance().max(BigInteger.ZERO);
    }

    /** Returns the number that this replica can decrement or transfer now. */
    public BigInteger ownRights() {
        return Reclaims.usable(state(), replica);
    }

    /**
     * Returns the known rights of all replicas.
     *
     * @return the rights of each replica that has any, or had any
     */
    public Map<ReplicaId, BigInteger> rights() {
        return Collections.unmodifiableMap(Reclaims.usable(state()));
    }

    /**
     * Returns how many rights replicas have used that a {@linkplain #reclaim reclaim} gave to another one. The counter may be oversold by
     * their sum, although its value never shows less than 0. A transfer to such a replica, or an increment by it, settles its overdraft.
     *
     * @return the overdraft of each replica that has one; usually empty
     */
    public Map<ReplicaId, BigInteger> overdrafts() {
        return state().disputed().isEmpty() ? Map.of() : Collections.unmodifiableMap(Reclaims.overdrafts(state()));
    }

    /**
     * Returns the replica to request rights from.
     *
     * @return the other replica with the most known rights; empty if none has any
     */
    public Optional<ReplicaId> richest() {
        return rights().entrySet().stream()
                .filter(entry ->
                        !entry.getKey().equals(replica) && entry.getValue().signum() > 0)
                .max(Map.Entry.<ReplicaId, BigInteger>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey);
    }

    /**
     * Increments the counter and gives this replica the same number of rights.
     *
     * @param amount the number to add, 0 or more
     * @throws IllegalArgumentException if the amount is negative
     * @throws ArithmeticException if the total of this replica's increments would not fit into a {@code long}; the counter is then
     * unchanged
     */
    public Rights increment(long amount) {
        checkAmount(amount);
        if (amount == 0) {
            return Rights.none();
        }
        Rights raised = Rights.given(replica, replica, Math.addExact(state().givenBy(replica, replica), amount));
        ReplicaId owner = context.rightsRule().ownerOfIncrements(replica);
        return commit(
                owner.equals(replica)
                        ? raised
                        : raised.join(
                                Rights.given(replica, owner, Math.addExact(state().givenBy(replica, owner), amount))));
    }

    /** Increments the counter by 1 and gives this replica one right. */
    public Rights increment() {
        return increment(1);
    }

    /**
     * Decrements the counter and uses the same number of rights.
     *
     * @param amount the number to subtract, 0 or more
     * @throws IllegalArgumentException if the amount is negative
     * @throws InsufficientRightsException if this replica does not have enough rights; the counter is then unchanged
     * @throws ArithmeticException if the total of this replica's decrements would not fit into a {@code long}; the counter is then
     * unchanged
     */
    public Rights decrement(long amount) {
        checkAmount(amount);
        checkRights(amount, "subtract");
        if (amount == 0) {
            return Rights.none();
        }
        return commit(Rights.used(replica, Math.addExact(state().usedBy(replica), amount)));
    }

    /**
     * Decrements the counter by 1 and uses one right.
     *
     * @throws InsufficientRightsException if this replica has no rights; the counter is then unchanged
     */
    public Rights decrement() {
        return decrement(1);
    }

    /**
     * Transfers rights to another replica. This replica loses them immediately; the other one can use them when the delta has arrived
     * there.
     *
     * @param amount the number of rights, 0 or more
     * @param to the other replica
     * @throws IllegalArgumentException if the amount is negative, or if the other replica is this one
     * @throws InsufficientRightsException if this replica does not have enough rights; nothing is transferred
     * @throws ArithmeticException if the total of the transfers to the other replica would not fit into a {@code long}; nothing is
     * transferred
     */
    public Rights transfer(long amount, ReplicaId to) {
        checkAmount(amount);
        if (Objects.requireNonNull(to, "to").equals(replica)) {
            throw new IllegalArgumentException(
                    "rights cannot be transferred to their owner: choose a replica other than " + to);
        }
        context.rightsRule().checkReceiver(to);
        checkRights(amount, "transfer");
        if (amount == 0) {
            return Rights.none();
        }
        return commit(Rights.given(replica, to, Math.addExact(state().givenBy(replica, to), amount)));
    }

    /**
     * Gives an heir the rights of a replica that is gone, as far as they are known here. The value stays the same.
     *
     * <p>Concurrent reclaims count once. If they name different heirs, the smallest replica ID keeps the rights. If another heir or the gone
     * replica has used them too, that is an {@linkplain #overdrafts overdraft}.
     *
     * @return the delta, empty if that replica has no rights
     * @throws IllegalArgumentException if the gone replica is this one or the heir
     * @throws ArithmeticException if the total that is reclaimed from it would not fit into a {@code long}; nothing is reclaimed
     */
    public Rights reclaim(ReplicaId gone, ReplicaId heir) {
        if (gone.equals(replica) || Objects.requireNonNull(heir, "heir").equals(gone)) {
            throw new IllegalArgumentException(
                    "rights are reclaimed from a replica that is gone, and " + gone + " is this one or the heir");
        }
        context.rightsRule().checkReceiver(heir);
        long amount = Exact.toLong(Reclaims.usable(state(), gone));
        return amount == 0 ? Rights.none() : commit(Reclaims.take(state(), gone, heir, amount));
    }

    /**
     * Transfers the rights of an unused replica ID to this replica, which must own that replica ID. It is no reclaim, because a successor uses the
     * replica ID again: each of its decrements that overtook a transfer would then look like an overdraft. The delta is the whole state, so
     * that the successor also gets the transfers that this one relies on.
     */
    @InternalApi
    public Rights inherit(ReplicaId unused) {
        long amount = Exact.toLong(Reclaims.usable(state(), unused));
        long total = Math.addExact(state().givenBy(unused, replica), amount);
        return amount == 0 ? Rights.none() : commit(state().join(Rights.given(unused, replica, total)));
    }

    /** {@return the {@link #rights} without the replicas that have spent all of theirs, which are most in an old cluster} */
    @InternalApi
    public Map<ReplicaId, BigInteger> remainingRights() {
        return Reclaims.reduceToUsable(state(), state().positiveBalances());
    }

    /** {@return whether a replica has any rights, as far as they are known here} */
    @InternalApi
    public boolean hasRights(ReplicaId owner) {
        return Reclaims.usable(state(), owner).signum() > 0;
    }

    private static void checkAmount(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("the amount must not be negative: " + amount);
        }
    }

    private void checkRights(long amount, String what) {
        BigInteger own = ownRights();
        if (own.compareTo(BigInteger.valueOf(amount)) < 0) {
            throw new InsufficientRightsException(
                    "cannot " + what + " " + amount + ": this replica has rights for " + own
                            + richest()
                                    .map(peer -> "; get more with requestRights, or by a transfer from " + peer)
                                    .orElse(""));
        }
    }

    @Override
    protected @Nullable ValueChange<BigInteger> change(Rights before, Rights after) {
        BigInteger was = value(before);
        BigInteger is = value(after);
        return was.equals(is) ? null : new ValueChange<>(was, is);
    }

    @Override
    public void checkInvariants() {
        BigInteger own = state().balanceOf(replica);
        if (own.signum() < 0 && Reclaims.takenFrom(state(), replica) == 0) {
            throw new IllegalStateException(replica + " has used " + own.negate() + " more rights than it ever had");
        }
    }

    @Override
    public String toString() {
        return "BoundedCounter[" + bigValue() + "]";
    }

    @JsonCreator
    private static BoundedCounter fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
