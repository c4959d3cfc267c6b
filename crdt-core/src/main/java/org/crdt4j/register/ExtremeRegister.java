// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.register;

import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.ValueChange;
import org.jspecify.annotations.Nullable;

/** Base class of the registers that keep the greatest or the least of all assigned values. */
public abstract sealed class ExtremeRegister<V extends Comparable<? super V>>
        extends LatticeCrdt<LatticeValue<Optional<V>>, ValueChange<Optional<V>>> permits MaxRegister, MinRegister {

    private final Lattice<Optional<V>> lattice;
    private final transient UnaryOperator<Object> admission;

    ExtremeRegister(Lattice<Optional<V>> lattice, @Nullable ReplicaContext context) {
        super(new LatticeValue<>(lattice.bottom(), lattice));
        this.lattice = lattice;
        admission = context == null ? value -> value : context.keyAdmission(); // releases up to 1.1.0 took a null
    }

    /**
     * Returns the current value.
     *
     * @return the greatest or the least of all assigned values, empty if there is none
     */
    @Override
    public Optional<V> value() {
        return shown(state().value());
    }

    /**
     * Assigns a value. This only has an effect if the value is greater, or less, than the current one.
     *
     * @param value the value; it must be immutable
     */
    public LatticeValue<Optional<V>> assign(V value) {
        return commit(new LatticeValue<>(Optional.of(kept(Objects.requireNonNull(value, "value"))), lattice));
    }

    @SuppressWarnings("unchecked") // a decoded copy has the class of its original
    private <T> T kept(T value) {
        return (T) admission.apply(value);
    }

    @Override
    protected @Nullable ValueChange<Optional<V>> change(
            LatticeValue<Optional<V>> before, LatticeValue<Optional<V>> after) {
        return new ValueChange<>(before.value(), after.value());
    }

    @Override
    public void checkInvariants() {
        Optional<V> value = value();
        if (!lattice.join(value, value).equals(value)) {
            throw new IllegalStateException("the order of the values is not reflexive at " + value);
        }
    }
}
