// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.SplitMix;
import org.crdt4j.replica.store.Received;
import org.crdt4j.replica.store.ReplicaCounters;

/** Backs off from requesting content that is refused each time, such as a value beyond the limits of this replica. Guarded by the replica's lock. */
public final class RefusalBackoff {

    /* counted in digests */
    private static final int LONGEST = 32;
    private static final int FEW = 8;
    private static final int LONGEST_WITH_NEWS = 4;

    private final Received received;
    private final ReplicaCounters counters;
    private VersionVector asked = VersionVector.empty();

    /** The versions that were requested when the refusals occurred. */
    private VersionVector answered = VersionVector.empty();

    private long refusedBefore;
    private boolean isRefusing;
    private long repetitions;

    RefusalBackoff(Received received, ReplicaCounters counters) {
        this.received = received;
        this.counters = counters;
    }

    /**
     * Whether to request what a peer has and this replica lacks. After a refusal, requests become less and less frequent until nothing is missing; if the peer
     * also has something new, at least one in four is made. An answer without a refusal does not reset this: it may be late, incomplete, or from a peer that
     * lacks the same content. A peer that has none of that content is always asked.
     */
    boolean isWorthAsking(VersionVector theirs) {
        long refused = counters.refusals();
        if (refused != refusedBefore) {
            refusedBefore = refused;
            answered = isRefusing ? answered.join(asked) : asked;
            isRefusing = true;
        }
        isRefusing = isRefusing && !received.version().covers(answered);
        if (!isRefusing) {
            repetitions = 0;
        } else if (!received.version().covers(theirs.meet(answered))) {
            repetitions++;
            if (!isDue(theirs)) {
                return false;
            }
        }
        asked = theirs;
        return true;
    }

    private boolean isDue(VersionVector theirs) {
        return isTurn(LONGEST) || (hasMore(theirs) && (repetitions < FEW || isTurn(LONGEST_WITH_NEWS)));
    }

    /* Backs off to one request in the given number. Digests go to the peers in turn, so a fixed interval could always hit the same peer, which may lack the
     * same content. Multiples of the golden ratio are evenly spread but never periodic. */
    private boolean isTurn(long longest) {
        long distance = Math.min(longest, Long.highestOneBit(repetitions));
        return distance <= 1
                || Long.numberOfLeadingZeros(repetitions * SplitMix.GOLDEN) >= Long.numberOfTrailingZeros(distance);
    }

    private boolean hasMore(VersionVector theirs) {
        return !received.covers(CausalContext.of(theirs).minus(CausalContext.of(answered)));
    }
}
