// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.SplitMix;
import org.crdt4j.replica.objects.ReplicaCounters;
import org.crdt4j.replica.objects.ReplicaState;

/** Keeps a replica from asking at full rate for what it refuses each time, as writes from a replica whose clock is ahead. Guarded by the replica's lock. */
public final class Refusals {

    /* counted in digests */
    private static final int LONGEST = 32;
    private static final int FEW = 8;
    private static final int LONGEST_WITH_NEWS = 4;

    private final ReplicaState state;
    private final ReplicaCounters counters;
    private VersionVector asked = VersionVector.empty();

    /** What was asked for when the latest refusal came. */
    private VersionVector answered = VersionVector.empty();

    private long refusedBefore;
    private boolean isRefusing;
    private long repetitions;

    Refusals(ReplicaState state, ReplicaCounters counters) {
        this.state = state;
        this.counters = counters;
    }

    /**
     * Whether to ask a peer for what it has and this replica has not. From a refusal on until nothing is missing any more, this replica asks more and more rarely; if the
     * peer has something new as well, one time in four at least. An answer without a refusal changes nothing: it may be late, lost, or of a peer that lacks the same.
     */
    boolean isWorthAsking(VersionVector theirs) {
        long refused = counters.refusals();
        if (refused != refusedBefore) {
            refusedBefore = refused;
            answered = asked;
            isRefusing = true;
        }
        isRefusing = isRefusing && !state.version().covers(answered);
        repetitions = isRefusing ? repetitions + 1 : 0;
        if (!isDue(theirs)) {
            return false;
        }
        asked = theirs;
        return true;
    }

    private boolean isDue(VersionVector theirs) {
        return isTurn(LONGEST) || (hasMore(theirs) && (repetitions < FEW || isTurn(LONGEST_WITH_NEWS)));
    }

    /* More and more rarely, down to one in so many. Peers are compared with in turn, so a regular distance could hit the same peer each time, which may lack the
     * same. The multiples of this number are evenly spread, and never regular. */
    private boolean isTurn(long longest) {
        long distance = Math.min(longest, Long.highestOneBit(repetitions));
        return distance <= 1
                || Long.numberOfLeadingZeros(repetitions * SplitMix.GOLDEN) >= Long.numberOfTrailingZeros(distance);
    }

    private boolean hasMore(VersionVector theirs) {
        return !state.received().covers(CausalContext.of(theirs).minus(CausalContext.of(answered)));
    }
}
