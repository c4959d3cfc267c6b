// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import com.esotericsoftware.kryo.DefaultSerializer;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/** The delta that removes elements with consecutive names. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
final class RemovalDelta extends Causal<SequenceStore> {

    private final Content content;
    final ReplicaId replica;
    final long event;
    final ReplicaId origin;
    final long first;
    final int count;

    RemovalDelta(Content content, ReplicaId replica, long event, ReplicaId origin, long first, int count) {
        this.content = content;
        this.replica = replica;
        this.event = event;
        this.origin = origin;
        this.first = first;
        this.count = count;
    }

    @Override
    protected SequenceStore makeStore() {
        return SequenceStore.of(content, new Removal(replica, event, origin, first, first + count - 1));
    }

    @Override
    protected boolean joinInto(CausalCrdt<SequenceStore, ?> target) {
        return target instanceof OrderedCrdt<?> sequence && sequence.take(this);
    }

    /** Joins this into an editable order if all its elements are in one visible run; otherwise changes nothing. */
    boolean joinInto(Order order, MutableCausalContext seen) {
        long name = order.authors().find(origin, first);
        if (name == Authors.UNKNOWN || !(order.removeLast(name, count) || removeFrom(order, order.locate(name)))) {
            return false;
        }
        seen.add(replica, event);
        return true;
    }

    private boolean removeFrom(Order order, @Nullable Place place) {
        if (place == null
                || order.isRemoved(place)
                || order.leaf(place.leaf()).length(place.run()) - place.offset() < count) {
            return false;
        }
        order.remove(place, count);
        return true;
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
