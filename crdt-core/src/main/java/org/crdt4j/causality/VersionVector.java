// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.internal.MaxVector;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * A summary of history without gaps: for each replica, all events up to a number. Immutable.
 *
 * <p>For n replicas, reading an entry takes O(log n); joining, comparing and raising an entry take O(n). See Mattern, "Virtual Time and
 * Global States of Distributed Systems", 1989, and Parker et al., "Detection of Mutual Inconsistency", 1983.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class VersionVector implements DotCover, Serializable {

    private static final VersionVector EMPTY = new VersionVector(MaxVector.empty());

    /* id, incarnation if it is not the first, number of the event */
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{1,16})(?:\\.([0-9]{1,10}))?=([0-9]{1,19})");

    private final MaxVector<ReplicaId> entries;

    private VersionVector(MaxVector<ReplicaId> entries) {
        this.entries = entries;
    }

    /** Returns the empty vector, which covers no event. */
    public static VersionVector empty() {
        return EMPTY;
    }

    /**
     * Returns a vector of all events of one replica up to a number.
     *
     * @param counter its highest event; 0 returns the empty vector
     */
    public static VersionVector of(ReplicaId origin, long counter) {
        return wrap(MaxVector.of(origin, counter));
    }

    /**
     * Returns a vector with the entries of a map.
     *
     * @param entries the highest event of each replica
     */
    public static VersionVector copyOf(Map<ReplicaId, Long> entries) {
        return wrap(MaxVector.copyOf(entries));
    }

    /**
     * Parses the text that {@link #toText} returns.
     *
     * @param text the text; the empty text is the empty vector
     * @throws CorruptDataException if the text has another form
     */
    @JsonCreator
    public static VersionVector parse(String text) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            Matcher entry = ENTRY.matcher(part);
            if (!entry.matches()) {
                throw noVersion(text);
            }
            try {
                int incarnation = entry.group(2) == null ? 0 : Integer.parseInt(entry.group(2));
                ReplicaId origin = new ReplicaId(Long.parseUnsignedLong(entry.group(1), 16), incarnation);
                if (entries.put(origin, Long.valueOf(entry.group(3))) != null) {
                    throw noVersion(text);
                }
            } catch (NumberFormatException e) {
                throw noVersion(text);
            }
        }
        return copyOf(entries);
    }

    private static CorruptDataException noVersion(String text) {
        String begin = text.substring(0, Math.min(text.length(), 100));
        return new CorruptDataException("'" + begin + "' is not a version: pass the whole text that toText() returned");
    }

    /* covers, for each of the first size origins, the events up to its counter; origins must be ascending */
    static VersionVector of(ReplicaId[] ascending, long[] counters, int size) {
        return wrap(MaxVector.copyOf(ascending, counters, size));
    }

    private static VersionVector wrap(MaxVector<ReplicaId> entries) {
        return entries.size() == 0 ? EMPTY : new VersionVector(entries);
    }

    private VersionVector same(MaxVector<ReplicaId> changed) {
        return changed == entries ? this : wrap(changed);
    }

    /**
     * Returns the highest event of a replica.
     *
     * @return its highest event in this vector, 0 if there is none
     */
    public long get(ReplicaId origin) {
        return entries.get(origin);
    }

    @Override
    public boolean covers(ReplicaId origin, long counter) {
        return counter <= get(origin);
    }

    @Override
    public long contiguous(ReplicaId origin) {
        return get(origin);
    }

    @Override
    public long alikeUntil(ReplicaId origin, long low, long high) {
        long last = get(origin);
        return low <= last ? Math.min(last, high) : high;
    }

    /**
     * Returns whether this vector covers another one.
     *
     * @return whether each entry of this vector is at least as high
     */
    public boolean covers(VersionVector other) {
        return entries.covers(other.entries);
    }

    /**
     * Returns this vector with the entry of a replica raised.
     *
     * @param counter its new entry; ignored if the current one is higher
     */
    public VersionVector with(ReplicaId origin, long counter) {
        return same(entries.with(origin, counter));
    }

    /**
     * Returns the least upper bound of both: the higher entry of each replica.
     *
     * @return the least vector that covers both; this object if it already covers the other
     */
    public VersionVector join(VersionVector other) {
        return same(entries.join(other.entries));
    }

    /**
     * Returns the greatest lower bound of both: the lower entry of each replica.
     *
     * @return the greatest vector that both cover
     */
    public VersionVector meet(VersionVector other) {
        return wrap(entries.meet(other.entries));
    }

    /**
     * Compares this vector with another one.
     *
     * @return before, after, equal or concurrent
     */
    public CausalOrder compare(VersionVector other) {
        boolean above = covers(other);
        boolean below = other.covers(this);
        if (above) {
            return below ? CausalOrder.EQUAL : CausalOrder.AFTER;
        }
        return below ? CausalOrder.BEFORE : CausalOrder.CONCURRENT;
    }

    /**
     * Returns the replicas that have an entry.
     *
     * @return their replica IDs, ascending
     */
    public List<ReplicaId> origins() {
        return IntStream.range(0, entries.size()).mapToObj(entries::key).toList();
    }

    /**
     * Passes on each entry, replicas ascending.
     *
     * @param action receives each replica and its highest event
     */
    public void forEach(DotConsumer action) {
        for (int index = 0; index < entries.size(); index++) {
            action.accept(entries.key(index), entries.value(index));
        }
    }

    /**
     * Returns the number of entries.
     *
     * @return how many replicas have one
     */
    public int size() {
        return entries.size();
    }

    /**
     * Returns whether this vector is empty.
     *
     * @return whether no replica has an entry
     */
    public boolean isEmpty() {
        return entries.size() == 0;
    }

    /**
     * Returns this vector as a short text of digits, letters and {@code .=,}, for instance for a header, a cookie or a parameter.
     *
     * @return the text; about 20 to 30 characters for each replica with an entry
     */
    @JsonValue
    public String toText() {
        return origins().stream().map(origin -> origin + "=" + get(origin)).collect(Collectors.joining(","));
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof VersionVector other && entries.equals(other.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.toString();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
