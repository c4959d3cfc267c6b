// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;

/** The result of {@link ReplicaContext#of}, from which an application may create any number of objects. It acts as the first one's context. */
final class SharedContext implements ReplicaContext {

    /* The objects must not share what they have seen: one would take the events of the other for its own removed ones. They do share the
     * event numbers, because two of them may be copies of one object, whose deltas meet at a peer. */

    private final AtomicLong lastEvent = new AtomicLong();
    private final StandaloneContext first;
    private boolean isFirstTaken;

    SharedContext(ReplicaId replica, HybridClock clock, LongSupplier ticker) {
        first = new StandaloneContext(replica, clock, ticker, new EventBlocks(lastEvent));
    }

    /** Returns the context for a new, empty object. */
    synchronized ReplicaContext forEmptyObject() {
        return isFirstTaken ? first.sibling() : forExistingStore();
    }

    /** Returns the context for an object over a store whose events the caller has put into {@link #context}. */
    synchronized ReplicaContext forExistingStore() {
        isFirstTaken = true;
        lastEvent.accumulateAndGet(context().max(replica()), Math::max);
        return first;
    }

    @Override
    public ReplicaId replica() {
        return first.replica();
    }

    @Override
    public MutableCausalContext context() {
        return first.context();
    }

    @Override
    public long nextEvent() {
        return first.nextEvent();
    }

    @Override
    public long nextEvents(int count) {
        return first.nextEvents(count);
    }

    @Override
    public HybridTimestamp nextTimestamp(HybridTimestamp seen) {
        return first.nextTimestamp(seen);
    }

    @Override
    public long monotonicNanos() {
        return first.monotonicNanos();
    }
}
