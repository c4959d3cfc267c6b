// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.math.BigInteger;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.internal.LiveMaxima;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * A counter that only grows (G-counter).
 *
 * <p>Concurrent increments all count. Deltas may arrive in any order, late and repeatedly; a lost delta is superseded by any later one of
 * the same replica.
 *
 * <p><b>The merge.</b> The state has one total for each replica, which only that replica raises. {@link #join(Tally)} takes the greater
 * total of each replica, and the value is their sum.
 *
 * <p>This type is also known as {@index G-Counter} or {@index GCounter}.
 *
 * <p>An increment takes O(1), a join and a value O(replicas). The state is one number for each replica. The total of one replica must fit
 * into a {@code long}; the sum may exceed it, see {@link #bigValue()}. Not thread-safe.
 *
 * <p>Shapiro, Preguica, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types", 2011.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings({"serial", "InvalidInlineTag"}) // no field is written; Error Prone lacks the index tag
public final class GrowOnlyCounter extends TotalsCounter<Tally>
        implements Mergeable<GrowOnlyCounter>, SerializableObject {

    /* Only the replica itself raises its number, so the maximum is the newest, and the join loses nothing. */

    private static final CrdtType<GrowOnlyCounter, Tally, ValueChange<BigInteger>> TYPE =
            new LatticeType<>("grow-only-counter", Tally.empty(), GrowOnlyCounter::new, Tally.format());

    /** Creates a counter at 0. It has a replica ID of its own. */
    public GrowOnlyCounter() {
        this(ReplicaContext.forOneObject());
    }

    /**
     * Creates a counter at 0.
     *
     * @param replicaContext the replica ID, clock and context of its replica
     */
    public GrowOnlyCounter(ReplicaContext replicaContext) {
        this(replicaContext.replica());
    }

    /** Creates a counter at 0. It writes under the given replica ID, for which {@link Mergeable#fork(ReplicaId)} has the conditions. */
    public GrowOnlyCounter(ReplicaId replicaId) {
        super(replicaId);
    }

    /** Returns the type descriptor. */
    public static CrdtType<GrowOnlyCounter, Tally, ValueChange<BigInteger>> type() {
        return TYPE;
    }

    @Override
    public CrdtType<GrowOnlyCounter, ?, ?> crdtType() {
        return type();
    }

    @Override
    public GrowOnlyCounter merge(GrowOnlyCounter other) {
        return Mergeable.super.merge(other);
    }

    @InternalApi
    @Override
    public int replicaIdCount() {
        return writers();
    }

    /**
     * Returns the sum of all increments, as a {@code long}.
     *
     * @throws ArithmeticException if the value does not fit; then use {@link #bigValue()}
     */
    @Override
    public Long value() {
        return count();
    }

    /**
     * Returns the sum of all increments.
     *
     * @return the value, of any size
     */
    public BigInteger bigValue() {
        return bigCount();
    }

    /**
     * Adds 1.
     *
     * @throws ArithmeticException if this replica's total would not fit into a {@code long}; the counter is then unchanged
     */
    public Tally increment() {
        return increment(1);
    }

    /**
     * Adds a number.
     *
     * @param amount the number to add, 0 or more
     * @throws IllegalArgumentException if the amount is negative
     * @throws ArithmeticException if this replica's total would not fit into a {@code long}; the counter is then unchanged
     */
    public Tally increment(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("a grow-only counter cannot count " + amount + ": use a PnCounter");
        }
        return add(UP, amount);
    }

    @Override
    int columns() {
        return 1;
    }

    @Override
    Tally deltaOf(ReplicaId origin, int column, long total) {
        return Tally.of(origin, total);
    }

    @Override
    boolean joinInto(LiveMaxima table, Tally delta) {
        return delta.joinInto(table);
    }

    @Override
    public boolean join(Tally delta) {
        return raiseTo(delta);
    }

    @Override
    public Tally inOneDelta(Runnable mutators) {
        return super.inOneDelta(mutators);
    }

    @Override
    public Tally state() {
        return Tally.of(totals());
    }

    @Override
    public Tally deltaSince(VersionVector seen) {
        return super.deltaSince(seen);
    }

    @Override
    protected Crdt<Tally, ?> newEmpty() {
        return new GrowOnlyCounter(replica());
    }

    @Override
    public void checkInvariants() {
        checkTotals();
    }

    @Override
    public String toString() {
        return "GrowOnlyCounter[" + bigValue() + "]";
    }

    @JsonCreator
    private static GrowOnlyCounter fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
