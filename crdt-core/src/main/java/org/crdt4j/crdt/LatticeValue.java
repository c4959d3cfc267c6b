// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.List;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * A value of a lattice as a delta.
 *
 * @param value the value
 * @param lattice how values join
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record LatticeValue<V>(V value, Lattice<V> lattice)
        implements Delta<LatticeValue<V>>, Reissuable.SelfContained, Serializable {

    @Override
    public LatticeValue<V> join(LatticeValue<V> other) {
        V joined = lattice.join(value, other.value);
        return joined.equals(value) ? this : new LatticeValue<>(joined, lattice);
    }

    @Override
    @InternalApi
    public boolean isSelfContained() {
        return lattice instanceof Reissuable.SelfContained;
    }

    @Override
    public boolean isBottom() {
        return value.equals(lattice.bottom());
    }

    @Override
    public List<LatticeValue<V>> halves() {
        return lattice.halves(value).stream()
                .map(half -> new LatticeValue<>(half, lattice))
                .toList();
    }

    /** Equal if the values are equal. */
    @Override
    public boolean equals(Object object) {
        return object instanceof LatticeValue<?> other && value.equals(other.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value.toString();
    }

    /**
     * Returns the format of such deltas.
     *
     * @param lattice how values join
     */
    public static <V> WireFormat<LatticeValue<V>> format(Lattice<V> lattice) {
        return WireFormat.of(lattice.format(), LatticeValue::value, value -> new LatticeValue<>(value, lattice));
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
