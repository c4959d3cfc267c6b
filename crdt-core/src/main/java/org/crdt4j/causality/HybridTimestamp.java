// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.time.Instant;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * A point in hybrid logical time: 48 bits of milliseconds since 1970 and a 16-bit counter, in one {@code long}.
 *
 * <p>It is close to the wall clock and respects causality: a replica that has seen a timestamp creates greater ones. Timestamps are not
 * unique; where a total order is needed, the {@link Dot} breaks the tie. See Kulkarni et al., "Logical Physical Clocks", 2014.
 *
 * @param packed milliseconds in the upper 48 bits, counter in the lower 16
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record HybridTimestamp(long packed) implements Comparable<HybridTimestamp>, Serializable {

    /** The smallest timestamp. */
    public static final HybridTimestamp ZERO = new HybridTimestamp(0);

    /** The greatest timestamp. */
    public static final HybridTimestamp MAX = new HybridTimestamp(-1L);

    /** The greatest number of milliseconds that fits. */
    public static final long MAX_MILLIS = (1L << 48) - 1;

    /**
     * Returns a timestamp with the given parts.
     *
     * @param millis milliseconds since 1970, from 0 to {@link #MAX_MILLIS}
     * @param counter from 0 to 65,535
     * @throws IllegalArgumentException if a part does not fit
     */
    public static HybridTimestamp of(long millis, int counter) {
        return new HybridTimestamp(pack(millis, counter));
    }

    /**
     * Returns the timestamp of a moment, for events that carry their own time. A last-writer-wins register, map or set also uses
     * the microseconds if you pass it the {@code Instant} itself.
     *
     * @param time a time from 1970 on; fractions of a millisecond are dropped
     * @return the first timestamp of its millisecond
     * @throws IllegalArgumentException if the time does not fit
     */
    public static HybridTimestamp of(Instant time) {
        if (time.isBefore(Instant.EPOCH) || time.isAfter(Instant.ofEpochMilli(MAX_MILLIS))) {
            throw new IllegalArgumentException("a time is between 1970 and 10889: " + time);
        }
        return of(time.toEpochMilli(), 0);
    }

    static long pack(long millis, int counter) {
        if (millis < 0 || millis > MAX_MILLIS || counter < 0 || counter > 0xFFFF) {
            throw new IllegalArgumentException("no hybrid timestamp: " + millis + " ms, counter " + counter);
        }
        return millis << 16 | counter;
    }

    /**
     * Returns the physical part.
     *
     * @return milliseconds since 1970
     */
    public long millis() {
        return packed >>> 16;
    }

    /**
     * Returns the physical part as an instant.
     *
     * @return the instant, in milliseconds
     */
    public Instant toInstant() {
        return Instant.ofEpochMilli(millis());
    }

    /**
     * Returns the logical part.
     *
     * @return the counter within the millisecond
     */
    public int counter() {
        return (int) (packed & 0xFFFF);
    }

    /**
     * Returns the next timestamp: increments the counter, with a carry into the milliseconds.
     *
     * @return the smallest timestamp greater than this
     * @throws IllegalStateException if this is {@link #MAX}, in the year 10889
     */
    public HybridTimestamp next() {
        return new HybridTimestamp(next(packed));
    }

    /**
     * Returns the later of two timestamps.
     *
     * @return the other one if it is later, otherwise this one
     */
    public HybridTimestamp max(HybridTimestamp other) {
        return other.compareTo(this) > 0 ? other : this;
    }

    static long next(long packed) {
        if (packed == -1L) {
            throw new IllegalStateException("no timestamp after " + MAX);
        }
        return packed + 1;
    }

    @Override
    public int compareTo(HybridTimestamp other) {
        return Long.compareUnsigned(packed, other.packed);
    }

    @Override
    public String toString() {
        return millis() + "ms+" + counter();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
