// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.LiveMaxima;
import org.crdt4j.internal.Maxima;
import org.crdt4j.platform.Exact;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The total of each replica: the delta and the state of counters that only grow. Immutable; the join takes the maximum of each replica's
 * number.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class Tally implements Delta<Tally>, RunningTotals<Tally>, Serializable {

    /* A delta holds the number of one replica in its fields and creates a table only on demand. Every other tally is a table from the start
     * and has no replica of its own.
     *
     * Threads that create the table concurrently create equal tables, and the last one remains. So only counts() reads the field: reading
     * it twice may return two different tables. */

    private static final Tally EMPTY = new Tally(null, 0, Maxima.empty(1));

    private static final WireFormat<Tally> FORMAT = new Format();

    private final @Nullable ReplicaId replica;
    private final long count;
    private @Nullable Maxima counts;

    private Tally(@Nullable ReplicaId replica, long count, @Nullable Maxima counts) {
        this.replica = replica;
        this.count = count;
        this.counts = counts;
    }

    /** Returns the empty tally. */
    public static Tally empty() {
        return EMPTY;
    }

    /**
     * Returns the tally of one replica.
     *
     * @param count its total, 0 or more
     */
    public static Tally of(ReplicaId replica, long count) {
        Objects.requireNonNull(replica, "replica");
        if (count < 0) {
            throw new IllegalArgumentException("must not be negative: " + count);
        }
        return count == 0 ? EMPTY : new Tally(replica, count, null);
    }

    static Tally of(Maxima counts) {
        return counts.size() == 0 ? EMPTY : new Tally(null, 0, counts);
    }

    /** Returns the replica of a single number, null if this is a table. */
    @Nullable
    ReplicaId only() {
        return replica;
    }

    /** Returns the single number, 0 if this is a table. */
    long count() {
        return count;
    }

    Maxima counts() {
        Maxima table = counts;
        if (table == null) {
            ReplicaId only = Objects.requireNonNull(replica);
            table = Maxima.of(only.id(), only.incarnation(), count);
            counts = table;
        }
        return table;
    }

    /**
     * Returns the total of a replica.
     *
     * @return its total, 0 if there is none
     */
    public long get(ReplicaId of) {
        return counts().get(of.id(), of.incarnation(), 0);
    }

    /**
     * Returns the replicas that have a number.
     *
     * @return their replica IDs, ascending
     */
    public List<ReplicaId> replicas() {
        return IntStream.range(0, counts().size())
                .mapToObj(index -> replica(counts(), index))
                .toList();
    }

    static ReplicaId replica(Maxima table, int index) {
        return new ReplicaId(table.high(index), table.low(index));
    }

    /**
     * Returns the sum of all numbers.
     *
     * @return the sum, of any size
     */
    public BigInteger sum() {
        return counts().sum(0);
    }

    /**
     * Returns this tally with the number of a replica raised.
     *
     * @param number its new number; ignored if the current one is higher
     */
    public Tally with(ReplicaId of, long number) {
        if (number < 0) {
            throw new IllegalArgumentException("must not be negative: " + number);
        }
        Maxima mine = counts();
        Maxima raised = mine.with(of.id(), of.incarnation(), 0, number);
        return raised == mine ? this : of(raised);
    }

    /**
     * Returns this tally with what a replica has counted since an earlier one under another replica ID.
     *
     * @param next its new replica ID, which does not occur here
     * @return a tally with the same sum
     */
    @Override
    public Tally renamed(Tally before, ReplicaId old, ReplicaId next) {
        Tally split = of(next, get(old) - before.get(old));
        for (ReplicaId each : replicas()) {
            split = split.with(each, each.equals(old) ? before.get(old) : get(each));
        }
        return split;
    }

    /** Returns what each replica has counted beyond an earlier tally. */
    @InternalApi
    @Override
    public Tally minus(Tally earlier) {
        Tally rest = EMPTY;
        for (ReplicaId each : replicas()) {
            rest = rest.join(of(each, Math.max(0, get(each) - earlier.get(each))));
        }
        return rest;
    }

    @Override
    @InternalApi
    public Tally reissued(EditStates<Tally> at, DeviceEdit edit) {
        long amount = Exact.toLong(minus(at.before()).sum());
        return amount == 0
                ? EMPTY
                : of(edit.author(), Math.addExact(at.present().get(edit.author()), amount));
    }

    @InternalApi
    @Override
    public Set<ReplicaId> raisedBeyond(Tally state) {
        Set<ReplicaId> raised = new LinkedHashSet<>(replicas());
        raised.removeIf(replica -> get(replica) <= state.get(replica));
        return raised;
    }

    /** Returns the join; this object if the other tally adds nothing. */
    @Override
    public Tally join(Tally other) {
        Maxima mine = counts();
        Maxima joined = mine.join(other.counts());
        return joined == mine ? this : of(joined);
    }

    /** Raises the numbers of a live table and returns whether any was lower there. */
    boolean joinInto(LiveMaxima live) {
        return replica == null ? live.join(counts()) : live.raise(replica.id(), replica.incarnation(), 0, count);
    }

    @Override
    public boolean isBottom() {
        return replica == null && counts().size() == 0;
    }

    @Override
    public List<Tally> halves() {
        return counts().halves().stream().map(Tally::of).toList();
    }

    /** Returns the format of tallies. */
    public static WireFormat<Tally> format() {
        return FORMAT;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Tally other && counts().equals(other.counts());
    }

    @Override
    public int hashCode() {
        return counts().hashCode();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        Maxima table = counts();
        for (int index = 0; index < table.size(); index++) {
            text.append(index == 0 ? "" : ", ")
                    .append(replica(table, index))
                    .append('=')
                    .append(table.value(index, 0));
        }
        return text.append('}').toString();
    }

    private static final class Format implements WireFormat<Tally> {

        @Override
        public void write(Tally tally, WireOutput out) {
            Maxima table = tally.counts();
            out.writeSize(table.size());
            for (int index = 0; index < table.size(); index++) {
                out.writeReplica(replica(table, index));
                out.writeCount(table.value(index, 0));
            }
        }

        @Override
        public Tally read(WireInput in) {
            int size = in.readSize();
            if (size == 1) {
                return of(in.readReplica(), in.readPositive());
            }
            Maxima.Builder counts = new Maxima.Builder();
            for (int left = size; left > 0; left--) {
                ReplicaId replica = in.readReplica();
                counts.add(replica.id(), replica.incarnation(), in.readPositive());
            }
            Maxima table = counts.build();
            if (table == null) {
                throw WireInput.corrupt("a tally with a replica twice");
            }
            return of(table);
        }
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
