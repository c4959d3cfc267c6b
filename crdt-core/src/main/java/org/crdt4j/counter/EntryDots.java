// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.SmallCover;
import org.jspecify.annotations.Nullable;

/** The dots of one {@link CountStore.Entry}, which are the context of an increment. */
record EntryDots(ReplicaId origin, long birth, long event) implements SmallCover {

    @Override
    public boolean covers(ReplicaId replica, long counter) {
        return (counter == event || counter == birth) && origin.equals(replica);
    }

    @Override
    public CausalContext context() {
        return event == birth ? CausalContext.of(origin, event) : CausalContext.of(origin, birth, origin, event);
    }

    @Override
    public @Nullable TwoDots twoDots() {
        return birth < event ? new TwoDots(origin, birth, event) : null;
    }

    @Override
    public boolean addTo(MutableCausalContext seen) {
        boolean isBirthNew = seen.add(origin, birth);
        return seen.add(origin, event) || isBirthNew;
    }
}
