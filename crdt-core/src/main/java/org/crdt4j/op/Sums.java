// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.internal.Halving;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * The total of each replica's operations: the state of operation-based counters. Immutable.
 *
 * <p>The operations of a replica take effect in their order, so its total is determined by the number of its latest one. If there are two
 * totals of a replica, the later one contains the other.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class Sums implements Delta<Sums>, Serializable {

    private static final Sums NONE = new Sums(Map.of());
    private static final WireFormat<Part> PART =
            WireFormat.of(Formats.POSITIVE, Part::last, Formats.SUM, Part::sum, Part::new);
    private static final WireFormat<Sums> FORMAT = WireFormat.of(
            Formats.byReplica("sums", PART), sums -> sums.parts, parts -> parts.isEmpty() ? NONE : new Sums(parts));

    private final Map<ReplicaId, Part> parts;

    private Sums(Map<ReplicaId, Part> parts) {
        this.parts = parts;
    }

    /**
     * The part of one replica.
     *
     * @param last the number of the latest operation that it contains
     * @param sum the total of these operations
     */
    record Part(long last, BigInteger sum) {

        /* Two sums up to the same operation exist only if a replica ID was used twice. The maximum at least gives the same result at all
         * replicas. */
        Part later(Part other) {
            if (last != other.last) {
                return last > other.last ? this : other;
            }
            return sum.compareTo(other.sum) >= 0 ? this : other;
        }
    }

    /** A sum that cannot overflow. Nearly every addition is one of two longs. */
    static class Total {

        /* The value is sum + carried. Only when sum would overflow is it moved to carried. */

        private long sum;
        private BigInteger carried;

        Total(BigInteger start) {
            carried = start;
        }

        final void add(long amount) {
            long added = sum + amount;
            if (((sum ^ added) & (amount ^ added)) < 0) {
                carried = get();
                sum = amount;
            } else {
                sum = added;
            }
        }

        final BigInteger get() {
            return carried.add(BigInteger.valueOf(sum));
        }
    }

    /** The editable part of one replica. */
    static final class Running extends Total {

        private long last;

        Running() {
            super(BigInteger.ZERO);
        }

        Running(Part part) {
            super(part.sum);
            last = part.last;
        }

        boolean contains(long operation) {
            return operation <= last;
        }

        void add(long amount, long operation) {
            last = operation;
            add(amount);
        }

        Part part() {
            return new Part(last, get());
        }
    }

    /** Returns the empty state. */
    public static Sums none() {
        return NONE;
    }

    static Sums of(Map<ReplicaId, Running> running) {
        Map<ReplicaId, Part> parts = new HashMap<>();
        running.forEach((replica, part) -> parts.put(replica, part.part()));
        return new Sums(parts);
    }

    void forEach(BiConsumer<ReplicaId, Part> action) {
        parts.forEach(action);
    }

    /** Returns the sum over all replicas. */
    public BigInteger total() {
        return parts.values().stream().map(Part::sum).reduce(BigInteger.ZERO, BigInteger::add);
    }

    @Override
    public Sums join(Sums other) {
        Map<ReplicaId, Part> joined = new HashMap<>(parts);
        other.parts.forEach((replica, part) -> joined.merge(replica, part, Part::later));
        return new Sums(joined);
    }

    @Override
    public boolean isBottom() {
        return parts.isEmpty();
    }

    @Override
    public List<Sums> halves() {
        return Halving.of(parts, part -> List.of()).stream().map(Sums::new).toList();
    }

    /** Returns the format of these states. */
    public static WireFormat<Sums> format() {
        return FORMAT;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Sums other && parts.equals(other.parts);
    }

    @Override
    public int hashCode() {
        return parts.hashCode();
    }

    @Override
    public String toString() {
        return new TreeMap<>(parts).toString();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
