// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.register;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A register that moves through stages and never back: an order, a payment, a job.
 *
 * <p>If replicas advance concurrently to stages on one path, the later stage wins. If the stages are on different paths, the register moves
 * to the first stage that comes after both, as declared in {@link Stages}: for instance, captured and rejected lead to disputed. Advancing
 * to a stage that was already passed changes nothing.
 *
 * <p><b>The merge.</b> {@link Stages#join} takes the first stage that can be reached from the stages of both sides.
 *
 * <p>Deltas may arrive in any order, late and repeatedly; a lost delta is superseded by any later one. All operations take O(1). The state
 * is the name of a stage. Not thread-safe.
 *
 * <p>Baquero, Almeida, Cunha, Ferreira, "Composition in State-based Replicated Data Types", 2017.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class StageRegister extends LatticeCrdt<LatticeValue<String>, ValueChange<String>>
        implements Mergeable<StageRegister>, SerializableObject {

    /* The state is an element of a finite join-semilattice, whose joins Stages has computed and checked. Stages are sent by name: a number
     * would mean another stage at a replica that knows more of them. */

    private static final String UNNAMED = "stage-register";

    private final String typeName;
    private final Stages stages;

    /** Creates a register in the first stage. */
    public StageRegister(Stages stages) {
        this(UNNAMED, stages);
    }

    private StageRegister(String typeName, Stages stages) {
        super(new LatticeValue<>(stages.bottom(), stages));
        this.typeName = typeName;
        this.stages = stages;
    }

    /**
     * Returns a type of registers.
     *
     * @param name the name of the things that move through the stages, for instance {@code payment}; the same at all replicas
     * @param stages the stages, the same at all replicas; a replica refuses stages that it does not know
     */
    public static CrdtType<StageRegister, LatticeValue<String>, ValueChange<String>> of(String name, Stages stages) {
        return named(UNNAMED + "(" + name + ")", stages);
    }

    /** Returns the type of the registers that the constructor creates. */
    public static CrdtType<StageRegister, LatticeValue<String>, ValueChange<String>> type(Stages stages) {
        return named(UNNAMED, stages);
    }

    /** Returns the type that has a given {@linkplain CrdtType#name full name}. */
    @InternalApi
    public static CrdtType<StageRegister, LatticeValue<String>, ValueChange<String>> named(
            String typeName, Stages stages) {
        return new LatticeType<>(
                typeName,
                new LatticeValue<>(stages.bottom(), stages),
                replicaContext -> new StageRegister(typeName, stages),
                LatticeValue.format(stages));
    }

    @Override
    public CrdtType<StageRegister, ?, ?> crdtType() {
        return named(typeName, stages);
    }

    @Override
    public StageRegister merge(StageRegister other) {
        return Mergeable.super.merge(other);
    }

    /** Returns the current stage. */
    @Override
    public String value() {
        return state().value();
    }

    /**
     * Returns whether a stage was reached. Once true, it stays true.
     *
     * @param stage its name
     * @return whether the current stage is this one or comes after it
     * @throws IllegalArgumentException if there is no such stage
     */
    public boolean hasReached(String stage) {
        return stages.includes(value(), stage);
    }

    /**
     * Advances to a stage, or, if that is on another path than the current one, to the first stage after both.
     *
     * @param stage its name
     * @throws IllegalArgumentException if there is no such stage
     */
    public LatticeValue<String> advance(String stage) {
        return commit(new LatticeValue<>(stages.check(stage), stages));
    }

    @Override
    protected @Nullable ValueChange<String> change(LatticeValue<String> before, LatticeValue<String> after) {
        return new ValueChange<>(before.value(), after.value());
    }

    @Override
    public void checkInvariants() {
        if (!stages.names().contains(value())) {
            throw new IllegalStateException("'" + value() + "' is not one of the stages " + stages);
        }
    }

    @JsonCreator
    private static StageRegister fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
