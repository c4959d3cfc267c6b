// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.flag;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A flag in which enabling wins (EW-flag). It is initially off.
 *
 * <p>If the flag is enabled and disabled concurrently, it is on. A disable cancels exactly the enables that its author had seen. Concurrent
 * enables act as one; the flag is off when all of them were seen and disabled. The flag can be turned on and off any number of times.
 *
 * <p>This type is also known as {@index EW-Flag}.
 *
 * <p>Deltas may arrive in any order, late, repeatedly and with gaps: a disable also takes effect if it arrives before the enable that it
 * cancels. All operations take O(concurrent enables). There are no tombstones. Not thread-safe.
 *
 * <p>Almeida, Shoker, Baquero, "Delta State Replicated Data Types", 2018; Brown et al., "Riak DT Map", 2014.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings({"serial", "InvalidInlineTag"}) // no field is written; Error Prone lacks the index tag
public final class EnableWinsFlag extends CausalCrdt<DotSet, ValueChange<Boolean>>
        implements Mergeable<EnableWinsFlag>, SerializableObject {

    /* The flag is on as long as it has a dot. An enable replaces its dots with a new one; a disable removes them all. If a version vector
     * recorded the disabled enables instead, a disable would also cancel enables that it has not seen. */

    private static final CausalType<EnableWinsFlag, DotSet, ValueChange<Boolean>> TYPE =
            new CausalType<>("enable-wins-flag", DotSet.empty(), EnableWinsFlag::new, WireFormat.dotSet());

    /** Creates a flag that is off. It has a replica ID of its own. */
    public EnableWinsFlag() {
        this(ReplicaContext.forOneObject());
    }

    /** Creates a flag that is off. It writes under the given replica ID, for which {@link Mergeable#fork(ReplicaId)} has the conditions. */
    public EnableWinsFlag(ReplicaId replicaId) {
        this(ReplicaContext.forOneObject(replicaId));
    }

    /**
     * Creates a flag that is off.
     *
     * @param replicaContext the replica ID, clock and context of its replica
     */
    public EnableWinsFlag(ReplicaContext replicaContext) {
        this(replicaContext, DotSet.empty());
    }

    private EnableWinsFlag(ReplicaContext replicaContext, DotSet store) {
        super(replicaContext, store);
    }

    /** Returns the type descriptor. */
    public static CausalType<EnableWinsFlag, DotSet, ValueChange<Boolean>> type() {
        return TYPE;
    }

    @Override
    public CrdtType<EnableWinsFlag, ?, ?> crdtType() {
        return type();
    }

    @Override
    public EnableWinsFlag merge(EnableWinsFlag other) {
        return Mergeable.super.merge(other);
    }

    /**
     * Returns whether the flag is on.
     *
     * @return whether an enable remains that was not cancelled
     */
    public boolean isEnabled() {
        return !store().isEmpty();
    }

    /** Returns whether the flag is on. */
    @Override
    public Boolean value() {
        return isEnabled();
    }

    /**
     * Turns the flag on. Enabling a flag that is already on is an event too: the flag then stays on in spite of a concurrent disable.
     */
    public Causal<DotSet> enable() {
        Dot dot = replicaContext().nextDot();
        return supersede(DotSet.of(dot), dot);
    }

    /**
     * Turns the flag off and cancels the enables that this replica has seen.
     *
     * @return the delta, empty if the flag is off
     */
    public Causal<DotSet> disable() {
        return removeAll();
    }

    @Override
    public @Nullable ValueChange<Boolean> change(DotSet before, DotSet after) {
        return ValueChange.between(!before.isEmpty(), !after.isEmpty());
    }

    @JsonCreator
    private static EnableWinsFlag fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
