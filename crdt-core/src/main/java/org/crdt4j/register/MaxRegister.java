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
 * A register that keeps the greatest value (max-register): a highest bid, a high-water mark, the latest version seen.
 *
 * <p>The greatest of all assigned values wins, whether they are concurrent or not; time does not matter. A value that lost cannot return,
 * and the register cannot be cleared. Values are compared by {@code compareTo}. If it treats two unequal values as equal, such as decimals
 * of different scale, their {@code toString} decides; if values cannot be compared, the name of their class does. So all replicas decide
 * alike. NaN is greater than all other numbers.
 *
 * <p><b>The merge.</b> {@link LatticeValue#join} keeps the greater of the two values, in the order of
 * {@link Lattice#maxOf()}.
 *
 * <p>Deltas may arrive in any order, late and repeatedly; a lost delta is superseded by any later one with a greater value. All operations
 * take O(1). The state is one value. Not thread-safe.
 *
 * <p>Baquero, Almeida, Cunha, Ferreira, "Composition in State-based Replicated Data Types", 2017.
 *
 * @param <V> the values; they must be immutable
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class MaxRegister<V extends Comparable<? super V>> extends ExtremeRegister<V>
        implements Mergeable<MaxRegister<V>>, SerializableObject {

    /* The maximum is the join of a total order, so the state is only the value. */

    /** Creates a register without a value. */
    public MaxRegister() {
        this(ReplicaContext.forOneObject());
    }

    /**
     * Creates a register without a value.
     *
     * @param replicaContext the context of its replica
     */
    public MaxRegister(ReplicaContext replicaContext) {
        super(Lattice.maxOf(), replicaContext);
    }

    /** Returns the type descriptor. */
    public static <V extends Comparable<? super V>>
            CrdtType<MaxRegister<V>, LatticeValue<Optional<V>>, ValueChange<Optional<V>>> type() {
        Lattice<Optional<V>> lattice = Lattice.maxOf();
        return new LatticeType<>(
                "max-register",
                new LatticeValue<>(lattice.bottom(), lattice),
                MaxRegister::new,
                LatticeValue.format(lattice));
    }

    @Override
    public CrdtType<MaxRegister<V>, ?, ?> crdtType() {
        return MaxRegister.<V>type();
    }

    @Override
    public MaxRegister<V> merge(MaxRegister<V> other) {
        return Mergeable.super.merge(other);
    }

    @JsonCreator
    private static MaxRegister<?> fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
