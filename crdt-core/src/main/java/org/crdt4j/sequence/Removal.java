// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.SmallCover;

/**
 * The removal of elements with consecutive names. Its causal context is its own event.
 *
 * @param replica the replica that made the removal
 * @param event the number of its event
 * @param origin the replica that inserted the elements
 * @param first the number of the first
 * @param last the number of the last
 */
record Removal(ReplicaId replica, long event, ReplicaId origin, long first, long last) implements SmallCover {

    CausalContext names() {
        return CausalContext.ofInterval(origin, first, last);
    }

    @Override
    public boolean covers(ReplicaId other, long number) {
        return number == event && replica.equals(other);
    }

    @Override
    public long alikeUntil(ReplicaId other, long low, long high) {
        return low < event && high >= event && replica.equals(other) ? event - 1 : low == event ? low : high;
    }

    @Override
    public CausalContext context() {
        return CausalContext.of(replica, event);
    }

    @Override
    public boolean addTo(MutableCausalContext seen) {
        return seen.add(replica, event);
    }
}
