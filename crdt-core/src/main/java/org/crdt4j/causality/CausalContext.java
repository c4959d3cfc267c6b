// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.BinarySearch;
import org.crdt4j.internal.Intervals;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * A summary of history with gaps: for each replica, a set of event numbers as intervals. Immutable.
 *
 * <p>The context of a delta holds exactly the dots that the delta changes. If it held any others, a receiver would treat them as seen and
 * removed. See Almeida, Shoker, Baquero, "Delta State Replicated Data Types", 2018.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class CausalContext implements DotCover, Serializable {

    /* Parallel arrays, origins ascending. Each interval set is non-empty and never modified after construction. */

    private static final CausalContext EMPTY = new CausalContext(new ReplicaId[0], new long[0][]);

    final ReplicaId[] origins;
    final long[][] numbers;

    CausalContext(ReplicaId[] origins, long[][] numbers) {
        this.origins = origins;
        this.numbers = numbers;
    }

    /** Returns the empty context. */
    public static CausalContext empty() {
        return EMPTY;
    }

    /**
     * Returns the context of one event.
     *
     * @param origin the replica that created the event
     * @param counter the number of the event, from 1
     */
    public static CausalContext of(ReplicaId origin, long counter) {
        return ofInterval(origin, counter, counter);
    }

    /**
     * Returns the context of consecutive dots of one replica.
     *
     * @param low the first counter, at least 1
     * @param high the last counter, at least {@code low}
     */
    public static CausalContext ofInterval(ReplicaId origin, long low, long high) {
        Objects.requireNonNull(origin, "origin");
        if (low < 1 || high < low) {
            throw new IllegalArgumentException(
                    low < 1 ? "a dot's counter starts at 1: " + low : "no interval: " + low + ".." + high);
        }
        long[] bounds = {low, high};
        return new CausalContext(new ReplicaId[] {origin}, new long[][] {bounds});
    }

    /**
     * Returns the context of two events.
     *
     * @param origin the replica that created the first event
     * @param counter the number of the first event
     * @param otherOrigin the replica that created the second event
     * @param otherCounter the number of the second event
     */
    public static CausalContext of(ReplicaId origin, long counter, ReplicaId otherOrigin, long otherCounter) {
        int order = origin.compareTo(otherOrigin);
        if (counter < 1 || otherCounter < 1 || (order == 0 && counter >= otherCounter)) {
            return of(new Dot(origin, counter), new Dot(otherOrigin, otherCounter));
        }
        if (order != 0) {
            long[] one = {counter, counter};
            long[] other = {otherCounter, otherCounter};
            return order < 0
                    ? new CausalContext(new ReplicaId[] {origin, otherOrigin}, new long[][] {one, other})
                    : new CausalContext(new ReplicaId[] {otherOrigin, origin}, new long[][] {other, one});
        }
        long[] ofBoth = counter + 1 == otherCounter
                ? new long[] {counter, otherCounter}
                : new long[] {counter, counter, otherCounter, otherCounter};
        return new CausalContext(new ReplicaId[] {origin}, new long[][] {ofBoth});
    }

    /** Returns the context of several events. */
    public static CausalContext of(Dot... dots) {
        MutableCausalContext context = new MutableCausalContext();
        for (Dot dot : dots) {
            context.add(dot.replica(), dot.counter());
        }
        return context.snapshot();
    }

    /** Returns the context of all dots that a version vector covers. */
    public static CausalContext of(VersionVector vector) {
        MutableCausalContext context = new MutableCausalContext();
        vector.forEach(context::fill);
        return context.snapshot();
    }

    /** Returns the context of all dots in a store. */
    public static CausalContext of(DotStore<?> store) {
        if (store instanceof DotSet.One one) {
            return of(one.origin(), one.counter());
        }
        DotCollector dots = new DotCollector();
        store.forEachDot(dots);
        return dots.context();
    }

    /**
     * Returns the context of a delta whose event supersedes a store.
     *
     * @param dot the event
     * @return the dots of both
     */
    public static CausalContext superseding(DotStore<?> observed, Dot dot) {
        if (observed.isEmpty()) {
            return of(dot.replica(), dot.counter());
        }
        if (observed instanceof DotSet.One one) {
            return of(one.origin(), one.counter(), dot.replica(), dot.counter());
        }
        if (observed instanceof DotFun<?> values && values.size() == 1) {
            Dot only = values.dot(0);
            return of(only.replica(), only.counter(), dot.replica(), dot.counter());
        }
        MutableCausalContext context = new MutableCausalContext();
        observed.forEachDot(context::add);
        context.add(dot.replica(), dot.counter());
        return context.snapshot();
    }

    /**
     * Returns the context of a delta that was created without one: the dots in it and, if it is a single {@linkplain TimedWrites#write
     * write} that replaces another, the dot of the replaced write.
     *
     * @return the dots that the delta changes
     */
    public static CausalContext ofDelta(DotStore<?> delta) {
        SmallCover small = delta.smallCover();
        return small == null ? of(delta) : small.context();
    }

    @Override
    public boolean covers(ReplicaId origin, long counter) {
        int index = BinarySearch.indexOf(origins, origins.length, origin);
        return index >= 0 && Intervals.contains(numbers[index], counter);
    }

    @Override
    public long contiguous(ReplicaId origin) {
        int index = BinarySearch.indexOf(origins, origins.length, origin);
        return index < 0 ? 0 : Intervals.prefix(numbers[index]);
    }

    @Override
    public long alikeUntil(ReplicaId origin, long low, long high) {
        int index = BinarySearch.indexOf(origins, origins.length, origin);
        return index < 0 ? high : Intervals.alikeUntil(numbers[index], low, high);
    }

    /**
     * Returns whether this context contains another one.
     *
     * @return whether each of its dots is covered
     */
    public boolean covers(CausalContext other) {
        for (int index = 0; index < other.origins.length; index++) {
            int mine = BinarySearch.indexOf(origins, origins.length, other.origins[index]);
            if (mine < 0 || !Intervals.containsAll(numbers[mine], other.numbers[index])) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the union of both contexts.
     *
     * @return the least context that covers both
     */
    public CausalContext join(CausalContext other) {
        if (isEmpty()) {
            return other;
        }
        MutableCausalContext joined = new MutableCausalContext(this);
        return joined.addAll(other) ? joined.snapshot() : this;
    }

    /** Returns this context with a further event. That is cheapest for the next event of its only replica. */
    @InternalApi
    public CausalContext with(ReplicaId origin, long counter) {
        if (origins.length != 1 || !origins[0].equals(origin) || Intervals.max(numbers[0]) != counter - 1) {
            return join(of(origin, counter));
        }
        long[] extended = numbers[0].clone();
        extended[extended.length - 1] = counter;
        return new CausalContext(origins, new long[][] {extended});
    }

    /**
     * Returns the dots of this context that are not in another one.
     *
     * @param other the dots to leave out
     */
    public CausalContext minus(CausalContext other) {
        ReplicaId[] newOrigins = new ReplicaId[origins.length];
        long[][] newNumbers = new long[origins.length][];
        int size = 0;
        for (int index = 0; index < origins.length; index++) {
            int theirs = BinarySearch.indexOf(other.origins, other.origins.length, origins[index]);
            long[] left = theirs < 0 ? numbers[index] : Intervals.minus(numbers[index], other.numbers[theirs]);
            if (left.length > 0) {
                newOrigins[size] = origins[index];
                newNumbers[size++] = left;
            }
        }
        return size == 0 ? EMPTY : new CausalContext(Arrays.copyOf(newOrigins, size), Arrays.copyOf(newNumbers, size));
    }

    /**
     * Returns the dots of this context up to a given one, in the order of dots.
     *
     * @param last the last dot to include
     */
    public CausalContext upTo(Dot last) {
        Builder first = new Builder();
        forEachInterval((origin, low, high) -> {
            int order = origin.compareTo(last.replica());
            if (order < 0 || (order == 0 && low <= last.counter())) {
                first.add(origin, low, order < 0 ? high : Math.min(high, last.counter()));
            }
        });
        return first.build();
    }

    /**
     * Returns the part without gaps: for each replica, the events before the first missing one.
     *
     * @return the greatest vector that this context covers
     */
    public VersionVector vector() {
        long[] prefixes = new long[origins.length];
        for (int index = 0; index < origins.length; index++) {
            prefixes[index] = Intervals.prefix(numbers[index]);
        }
        return VersionVector.of(origins, prefixes, origins.length);
    }

    /**
     * Returns whether all dots of this context belong to one given replica.
     *
     * @return whether there is no dot of another replica; true for the empty context
     */
    public boolean isOnlyOf(ReplicaId origin) {
        return origins.length == 0 || (origins.length == 1 && origins[0].equals(origin));
    }

    /**
     * Returns the replicas that have a dot in this context.
     *
     * @return their replica IDs, ascending
     */
    public List<ReplicaId> origins() {
        return List.of(origins);
    }

    /**
     * Counts the replicas that have a dot here.
     *
     * @return the size of {@link #origins}
     */
    public int originCount() {
        return origins.length;
    }

    /**
     * Returns a replica that has a dot here.
     *
     * @param index its position in {@link #origins}
     */
    public ReplicaId origin(int index) {
        return origins[index];
    }

    /**
     * Returns the runs of consecutive dots of a replica.
     *
     * @param index its position in {@link #origins}
     * @return a new array with the first and the last counter of each run, ascending
     */
    public long[] intervals(int index) {
        return numbers[index].clone();
    }

    /**
     * Returns the highest event of a replica, regardless of gaps below it.
     *
     * @return its highest event in this context, 0 if none
     */
    public long max(ReplicaId origin) {
        int index = BinarySearch.indexOf(origins, origins.length, origin);
        return index < 0 ? 0 : Intervals.max(numbers[index]);
    }

    /** Receives intervals of dots. */
    @FunctionalInterface
    public interface IntervalConsumer {

        /**
         * Receives one interval.
         *
         * @param low the first event
         * @param high the last event
         */
        void accept(ReplicaId origin, long low, long high);
    }

    /**
     * Passes on each maximal interval, replicas and numbers ascending.
     *
     * @param action receives the intervals
     */
    public void forEachInterval(IntervalConsumer action) {
        for (int index = 0; index < origins.length; index++) {
            long[] set = numbers[index];
            for (int at = 0; at < set.length; at += 2) {
                action.accept(origins[index], set[at], set[at + 1]);
            }
        }
    }

    /**
     * Returns the number of dots.
     *
     * @return the number, {@link Long#MAX_VALUE} if it does not fit
     */
    public long size() {
        long size = 0;
        for (long[] set : numbers) {
            size += Intervals.count(set);
            if (size < 0) {
                return Long.MAX_VALUE;
            }
        }
        return size;
    }

    /**
     * Returns whether this context is empty.
     *
     * @return whether it has no dot
     */
    public boolean isEmpty() {
        return origins.length == 0;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof CausalContext other
                && Arrays.equals(origins, other.origins)
                && Arrays.deepEquals(numbers, other.numbers);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(origins) + Arrays.deepHashCode(numbers);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        forEachInterval((origin, low, high) -> text.append(text.length() == 1 ? "" : ", ")
                .append(origin)
                .append(':')
                .append(low)
                .append(low == high ? "" : ".." + high));
        return text.append('}').toString();
    }

    /** Builds a context from intervals in ascending order, each in O(1). */
    public static final class Builder {

        /* Most contexts belong to a small delta with one interval for each replica; then every array has exactly the right length. */
        private ReplicaId[] newOrigins;
        private long[][] newNumbers;
        private int last = -1;
        private long[] present = Intervals.EMPTY;
        private int size;

        /** Creates an empty builder. */
        public Builder() {
            this(1);
        }

        /**
         * Creates an empty builder with room for some replicas.
         *
         * @param origins the expected number of replicas
         */
        public Builder(int origins) {
            newOrigins = new ReplicaId[Math.max(1, origins)];
            newNumbers = new long[newOrigins.length][];
        }

        /**
         * Adds an interval.
         *
         * @param origin the replica, the same as in the previous call or a greater one
         * @param low its first event, at least two after the end of the replica's previous interval
         * @param high its last event
         * @throws IllegalArgumentException if the order is not ascending
         */
        public Builder add(ReplicaId origin, long low, long high) {
            int order = last < 0 ? 1 : origin.compareTo(newOrigins[last]);
            boolean ascends = order > 0 || (order == 0 && low - 1 > present[size - 1]);
            if (!ascends || low < 1 || high < low) {
                throw new IllegalArgumentException("not the next interval: " + origin + ":" + low + ".." + high);
            }
            if (order > 0) {
                finishOrigin();
                begin(origin);
            }
            if (size == present.length) {
                present = size == 0 ? new long[2] : Arrays.copyOf(present, 2 * size);
            }
            present[size++] = low;
            present[size++] = high;
            return this;
        }

        private void begin(ReplicaId origin) {
            last++;
            if (last == newOrigins.length) {
                newOrigins = Arrays.copyOf(newOrigins, 2 * last);
                newNumbers = Arrays.copyOf(newNumbers, 2 * last);
            }
            newOrigins[last] = origin;
        }

        private void finishOrigin() {
            if (size == 0) {
                return;
            }
            if (size == present.length) {
                newNumbers[last] = present;
                present = Intervals.EMPTY;
            } else {
                newNumbers[last] = Arrays.copyOf(present, size);
            }
            size = 0;
        }

        /**
         * Returns the context of all added intervals.
         *
         * @return the context; the builder must not be used afterwards
         */
        public CausalContext build() {
            finishOrigin();
            int origins = last + 1;
            if (origins == newOrigins.length) {
                return new CausalContext(newOrigins, newNumbers);
            }
            return origins == 0
                    ? EMPTY
                    : new CausalContext(Arrays.copyOf(newOrigins, origins), Arrays.copyOf(newNumbers, origins));
        }
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
