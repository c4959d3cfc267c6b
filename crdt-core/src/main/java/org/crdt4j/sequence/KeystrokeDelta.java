// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import com.esotericsoftware.kryo.DefaultSerializer;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/** The delta of an insert that continues the element with the preceding number, as most keystrokes do. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
final class KeystrokeDelta extends Causal<SequenceStore> {

    private final Content content;
    final ReplicaId origin;
    final long first;
    final Object units;

    KeystrokeDelta(Content content, ReplicaId origin, long first, Object units) {
        this.content = content;
        this.origin = origin;
        this.first = first;
        this.units = units;
    }

    @Override
    protected SequenceStore makeStore() {
        return SequenceStore.of(content, new Span(origin, first, Content.length(units), Span.PREVIOUS, false, units));
    }

    @Override
    protected boolean joinInto(CausalCrdt<SequenceStore, ?> target) {
        return target instanceof OrderedCrdt<?> sequence && sequence.take(this);
    }

    /** Joins this into an editable store if it continues the last insert there; otherwise changes nothing. */
    boolean joinInto(SequenceStore store, DotCover received, MutableCausalContext seen) {
        long last = first + Content.length(units) - 1;
        if (received == DotCover.NONE
                || store.hasWaiting()
                || received.covers(origin, first)
                || (last > first && received.alikeUntil(origin, first, last) < last)) {
            return false;
        }
        Order order = store.order();
        return order.insertNext(order.authors().find(origin, first), units)
                && (last == first ? seen.add(origin, first) : seen.addInterval(origin, first, last));
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
