// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.flag;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Objects;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.LatticeCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A flag that can be turned on once and then stays on. It is initially off.
 *
 * <p>Concurrent enables act as one. Deltas may arrive in any order, late and repeatedly. All operations take O(1); the state is one bit.
 * Not thread-safe.
 *
 * <p>Shapiro, Preguica, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types", 2011.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class GrowOnlyFlag extends LatticeCrdt<GrowOnlyFlag.State, ValueChange<Boolean>>
        implements Mergeable<GrowOnlyFlag>, SerializableObject {

    private static final LatticeType<GrowOnlyFlag, State, ValueChange<Boolean>> TYPE =
            new LatticeType<>("grow-only-flag", State.OFF, GrowOnlyFlag::new, State.FORMAT);

    /** Creates a flag that is off. */
    public GrowOnlyFlag() {
        this(ReplicaContext.forOneObject());
    }

    /**
     * Creates a flag that is off.
     *
     * @param replicaContext the context of its replica; not used
     */
    public GrowOnlyFlag(ReplicaContext replicaContext) {
        super(State.OFF);
        Objects.requireNonNull(replicaContext, "replicaContext");
    }

    /** Returns the type descriptor. */
    public static LatticeType<GrowOnlyFlag, State, ValueChange<Boolean>> type() {
        return TYPE;
    }

    @Override
    public CrdtType<GrowOnlyFlag, ?, ?> crdtType() {
        return type();
    }

    @Override
    public GrowOnlyFlag merge(GrowOnlyFlag other) {
        return Mergeable.super.merge(other);
    }

    /**
     * Returns whether the flag is on.
     *
     * @return whether it was enabled at any replica, as far as it is known here
     */
    public boolean isEnabled() {
        return state().isOn();
    }

    /** Returns whether the flag is on. */
    @Override
    public Boolean value() {
        return isEnabled();
    }

    /** Turns the flag on permanently. */
    public State enable() {
        return commit(State.ON);
    }

    @Override
    protected @Nullable ValueChange<Boolean> change(State before, State after) {
        return before == after ? null : new ValueChange<>(before.isOn(), after.isOn());
    }

    /** A single bit has no invariants except that it exists. */
    @Override
    public void checkInvariants() {
        Objects.requireNonNull(state(), "state");
    }

    /** The flag's delta and state. */
    public enum State implements Delta<State>, Reissuable.SelfContained {
        /** The flag was not enabled. */
        OFF,
        /** The flag was enabled. */
        ON;

        private static final WireFormat<State> FORMAT = new WireFormat<>() {
            @Override
            public void write(State state, WireOutput out) {
                out.writeCount(state.isOn() ? 1 : 0);
            }

            @Override
            public State read(WireInput in) {
                return in.readFlag() ? ON : OFF;
            }
        };

        /** Returns whether this state is on. */
        public boolean isOn() {
            return this == ON;
        }

        /** Returns {@link #ON} if either state is on. */
        @Override
        public State join(State other) {
            return isOn() ? ON : other;
        }

        @Override
        public boolean isBottom() {
            return this == OFF;
        }
    }

    @JsonCreator
    private static GrowOnlyFlag fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
