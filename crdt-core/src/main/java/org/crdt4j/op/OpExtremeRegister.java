// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.crdt4j.annotation.CheckReturnValue;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.KernelCrdt;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.register.ExtremeRegister;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * Base class of the operation-based registers that keep the greatest or the least of all assigned values.
 *
 * @param <T> the state-based register
 * @param <V> the values
 */
public abstract sealed class OpExtremeRegister<T extends ExtremeRegister<V>, V extends Comparable<? super V>>
        extends KernelCrdt<T, LatticeValue<Optional<V>>, ValueChange<Optional<V>>, OpExtremeRegister.Assign<V>>
        permits OpMaxRegister, OpMinRegister {

    private final Lattice<Optional<V>> lattice;

    OpExtremeRegister(
            CrdtType<T, LatticeValue<Optional<V>>, ValueChange<Optional<V>>> kernel, Lattice<Optional<V>> lattice) {
        super(kernel);
        this.lattice = lattice;
    }

    /**
     * Returns the current value.
     *
     * @return the greatest or the least of all assigned values, empty if there is none
     */
    @Override
    public Optional<V> value() {
        return kernel().value();
    }

    @Override
    public boolean isDeletable() {
        return true;
    }

    @Override
    public void reportDeletion(Consumer<? super ValueChange<Optional<V>>> receiver) {
        if (value().isPresent()) {
            receiver.accept(new ValueChange<>(value(), Optional.empty()));
        }
    }

    /**
     * Prepares to assign a value. This only has an effect if the value is greater, or less, than all others.
     *
     * @param value the value; it must be immutable
     */
    @CheckReturnValue
    public Assign<V> assign(V value) {
        return preparation().note(new Assign<>(value));
    }

    @Override
    protected LatticeValue<Optional<V>> delta(Tagged<Assign<V>> operation) {
        return new LatticeValue<>(Optional.of(operation.operation().value), lattice);
    }

    /** The operation: assigns a value. */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    public record Assign<V>(V value) implements Serializable {

        /** Refuses null. */
        public Assign {
            Objects.requireNonNull(value, "value");
        }

        static <V> WireFormat<Assign<V>> format() {
            return OperationFormat.<Assign<V>>none()
                    .with(Assign.class, WireFormat.<V>compared(), Assign<V>::value, Assign::ofComparable);
        }

        /* refuses values that cannot be compared, since an effect must not fail */
        private static <V> Assign<V> ofComparable(V value) {
            if (!(value instanceof Comparable)) {
                throw WireInput.corrupt("a value without an order: " + value.getClass());
            }
            return new Assign<>(value);
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }
}
