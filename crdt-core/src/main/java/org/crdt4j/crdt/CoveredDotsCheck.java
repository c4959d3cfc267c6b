// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;

/** Refuses dots that are not in a context. */
final class CoveredDotsCheck implements DotConsumer {

    /* Consecutive dots usually have the same replica, and most contexts have no gaps, so the contiguous part is cached. */

    private final CausalContext context;
    private @Nullable ReplicaId recent;
    private long contiguous;

    CoveredDotsCheck(CausalContext context) {
        this.context = context;
    }

    @Override
    public void accept(ReplicaId origin, long counter) {
        if (origin != recent) {
            recent = origin;
            contiguous = context.contiguous(origin);
        }
        if (counter > contiguous && !context.covers(origin, counter)) {
            throw outside(origin, counter);
        }
    }

    @Override
    public void acceptRun(ReplicaId origin, long low, long high) {
        if (!context.coversAll(origin, low, high)) {
            throw outside(origin, low);
        }
    }

    private static CorruptDataException outside(ReplicaId origin, long counter) {
        return WireInput.corrupt("dot " + origin + ":" + counter + " outside the message's own context");
    }
}
