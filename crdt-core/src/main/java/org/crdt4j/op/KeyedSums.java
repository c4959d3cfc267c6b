// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.internal.Halving;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * The total of each replica's operations for each key: the state of an {@link OpCounterMap}. Immutable.
 *
 * <p>The operations of a replica take effect in their order, so its totals are determined by the number of its latest one. If there are two
 * parts of a replica, the later one contains the other.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class KeyedSums<K> implements Delta<KeyedSums<K>>, Serializable {

    private static final KeyedSums<Object> NONE = new KeyedSums<>(Map.of());

    private final Map<ReplicaId, Part<K>> parts;

    private KeyedSums(Map<ReplicaId, Part<K>> parts) {
        this.parts = parts;
    }

    /**
     * The part of one replica. Its map must not be changed afterwards.
     *
     * @param last the number of the latest operation that it contains
     * @param sums the totals of these operations for each key that they have counted
     */
    record Part<K>(long last, Map<K, BigInteger> sums) {

        /* Different sums up to the same operation are either fragments of one part, or a replica ID was used twice. In the second case, the
         * maximum at least gives the same result at all replicas. */
        Part<K> join(Part<K> other) {
            if (last != other.last || sums.equals(other.sums)) {
                return last >= other.last ? this : other;
            }
            Map<K, BigInteger> greatest = new HashMap<>(sums);
            other.sums.forEach((key, sum) -> greatest.merge(key, sum, BigInteger::max));
            return greatest.equals(sums) ? this : new Part<>(last, greatest);
        }

        List<Part<K>> halves() {
            return Halving.of(sums, sum -> List.of()).stream()
                    .map(half -> new Part<>(last, half))
                    .toList();
        }
    }

    /** Returns the empty state. */
    @SuppressWarnings("unchecked")
    public static <K> KeyedSums<K> none() {
        return (KeyedSums<K>) (KeyedSums<?>) NONE;
    }

    /** Returns a state with the given parts. The map must not be changed afterwards. */
    static <K> KeyedSums<K> of(Map<ReplicaId, Part<K>> parts) {
        return parts.isEmpty() ? none() : new KeyedSums<>(parts);
    }

    Map<ReplicaId, Part<K>> parts() {
        return parts;
    }

    /**
     * Returns the sums over all replicas. Takes O(all).
     *
     * @return the total of each key that was counted
     */
    public Map<K, BigInteger> totals() {
        Map<K, BigInteger> totals = new HashMap<>();
        parts.values().forEach(part -> part.sums.forEach((key, sum) -> totals.merge(key, sum, BigInteger::add)));
        return totals;
    }

    /** Returns the join; this object if the other state adds nothing. */
    @Override
    public KeyedSums<K> join(KeyedSums<K> other) {
        Map<ReplicaId, Part<K>> joined = new HashMap<>(parts);
        other.parts.forEach((replica, part) -> joined.merge(replica, part, Part::join));
        boolean grew = joined.size() > parts.size()
                || parts.entrySet().stream().anyMatch(entry -> joined.get(entry.getKey()) != entry.getValue());
        return grew ? new KeyedSums<>(joined) : this;
    }

    @Override
    public boolean isBottom() {
        return parts.isEmpty();
    }

    @Override
    public List<KeyedSums<K>> halves() {
        return Halving.of(parts, Part::halves).stream().map(KeyedSums::new).toList();
    }

    /** Returns the format of these states. */
    public static <K> WireFormat<KeyedSums<K>> format() {
        WireFormat<Part<K>> part = WireFormat.of(
                Formats.POSITIVE, Part::last, WireFormat.<K, BigInteger>map(Formats.SUM), Part::sums, Part::new);
        return WireFormat.of(Formats.byReplica("sums", part), KeyedSums::parts, KeyedSums::of);
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof KeyedSums<?> other && parts.equals(other.parts);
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
