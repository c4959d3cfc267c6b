// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Objects;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A replicated variable over any {@link Lattice}: the shortest way to define your own type.
 *
 * <p>Concurrent updates are joined by the lattice. Deltas may arrive in any order, late and repeatedly. An update and a join each cost one
 * join of the lattice; the state is one value. Not thread-safe.
 *
 * <p>Kuper, Newton, "LVars: Lattice-based Data Structures for Deterministic Parallelism", 2013.
 *
 * @param <V> the values; they must be immutable
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class LatticeVariable<V> extends LatticeCrdt<LatticeValue<V>, ValueChange<V>>
        implements Mergeable<LatticeVariable<V>>, SerializableObject {

    private final String name;
    private final Lattice<V> lattice;

    /** Creates a variable at the bottom of a lattice, with the type that {@link #type} returns for the same arguments. */
    public LatticeVariable(String name, Lattice<V> lattice) {
        this(name, new LatticeValue<>(lattice.bottom(), lattice));
    }

    private LatticeVariable(String name, LatticeValue<V> bottom) {
        super(bottom);
        this.name = Objects.requireNonNull(name, "name");
        this.lattice = bottom.lattice();
    }

    /**
     * Returns a type of variables over a lattice.
     *
     * @param name its name in messages and files, the same at all replicas
     * @param lattice how values join
     */
    public static <V> CrdtType<LatticeVariable<V>, LatticeValue<V>, ValueChange<V>> type(
            String name, Lattice<V> lattice) {
        LatticeValue<V> bottom = new LatticeValue<>(lattice.bottom(), lattice);
        return new LatticeType<>(
                name, bottom, replicaContext -> new LatticeVariable<>(name, bottom), LatticeValue.format(lattice));
    }

    @Override
    public CrdtType<LatticeVariable<V>, ?, ?> crdtType() {
        return type(name, lattice);
    }

    @Override
    public LatticeVariable<V> merge(LatticeVariable<V> other) {
        return Mergeable.super.merge(other);
    }

    @Override
    public V value() {
        return state().value();
    }

    /** Joins a value into the variable. */
    public LatticeValue<V> update(V value) {
        return commit(new LatticeValue<>(Objects.requireNonNull(value, "value"), lattice));
    }

    @Override
    protected @Nullable ValueChange<V> change(LatticeValue<V> before, LatticeValue<V> after) {
        return new ValueChange<>(before.value(), after.value());
    }

    @Override
    public void checkInvariants() {
        if (!lattice.join(state().value(), lattice.bottom()).equals(state().value())) {
            throw new IllegalStateException("the bottom of the lattice adds something to " + state());
        }
    }

    @JsonCreator
    private static LatticeVariable<?> fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
