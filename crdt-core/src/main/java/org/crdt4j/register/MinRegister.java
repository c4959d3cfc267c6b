// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.register;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Optional;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * A register that keeps the least value (min-register): a best price, a first arrival, the oldest version that must be supported.
 *
 * <p>The least of all assigned values wins, whether they are concurrent or not; time does not matter. A value that lost cannot return, and
 * the register cannot be cleared. Values are compared by {@code compareTo}. If it treats two unequal values as equal, such as decimals of
 * different scale, their {@code toString} decides; if values cannot be compared, the name of their class does. So all replicas decide
 * alike. NaN is greater than all other numbers.
 *
 * <p><b>The merge.</b> {@link LatticeValue#join} keeps the smaller of the two values, in the order of
 * {@link Lattice#minOf()}.
 *
 * <p>Deltas may arrive in any order, late and repeatedly; a lost delta is superseded by any later one with a lesser value. All operations
 * take O(1). The state is one value. Not thread-safe.
 *
 * <p>Baquero, Almeida, Cunha, Ferreira, "Composition in State-based Replicated Data Types", 2017.
 *
 * @param <V> the values; they must be immutable
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class MinRegister<V extends Comparable<? super V>> extends ExtremeRegister<V>
        implements Mergeable<MinRegister<V>>, SerializableObject {

    /* The minimum is the join of a total order, so the state is only the value. */

    /** Creates a register without a value. */
    public MinRegister() {
        this(ReplicaContext.forOneObject());
    }

    /**
     * Creates a register without a value.
     *
     * @param replicaContext the context of its replica
     */
    public MinRegister(ReplicaContext replicaContext) {
        super(Lattice.minOf(), replicaContext);
    }

    /** Returns the type descriptor. */
    public static <V extends Comparable<? super V>>
            CrdtType<MinRegister<V>, LatticeValue<Optional<V>>, ValueChange<Optional<V>>> type() {
        Lattice<Optional<V>> lattice = Lattice.minOf();
        return new LatticeType<>(
                "min-register",
                new LatticeValue<>(lattice.bottom(), lattice),
                MinRegister::new,
                LatticeValue.format(lattice));
    }

    @Override
    public CrdtType<MinRegister<V>, ?, ?> crdtType() {
        return MinRegister.<V>type();
    }

    @Override
    public MinRegister<V> merge(MinRegister<V> other) {
        return Mergeable.super.merge(other);
    }

    @JsonCreator
    private static MinRegister<?> fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
