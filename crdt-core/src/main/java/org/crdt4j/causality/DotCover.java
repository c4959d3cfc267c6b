// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

/** A set of dots that supports membership tests: what a replica or the author of a message has seen. */
@FunctionalInterface
public interface DotCover {

    /** The empty cover. */
    DotCover NONE = new DotCover() {
        @Override
        public boolean covers(ReplicaId origin, long counter) {
            return false;
        }

        @Override
        public long alikeUntil(ReplicaId origin, long low, long high) {
            return high;
        }
    };

    /**
     * Returns the cover of a delta that was created without a context, see {@link CausalContext#ofDelta}.
     *
     * @return the dots that the delta changes
     */
    static DotCover ofDelta(DotStore<?> delta) {
        SmallCover small = delta.smallCover();
        return small == null ? CausalContext.of(delta) : small;
    }

    /**
     * Returns whether a dot is covered.
     *
     * @param origin the replica that created the event
     * @param counter the number of the event
     */
    boolean covers(ReplicaId origin, long counter);

    /** Returns whether a dot is covered. */
    default boolean covers(Dot dot) {
        return covers(dot.replica(), dot.counter());
    }

    /**
     * Returns up to which event of a replica all are covered, if this is cheap to determine. Saves most membership tests to callers that
     * test many dots of one replica.
     *
     * @return a number up to which all its events are covered; it may be lower than the actual one
     */
    default long contiguous(ReplicaId origin) {
        return 0;
    }

    /**
     * Returns how far the result for one event also holds for the events after it, so that callers can skip them.
     *
     * @param low the event
     * @param high the last event of interest
     * @return an event from {@code low} to {@code high}. All events from {@code low} up to it are covered if {@code low} is, and none if it
     * is not. This may also hold for further events
     */
    default long alikeUntil(ReplicaId origin, long low, long high) {
        return Math.max(low, Math.min(contiguous(origin), high));
    }

    /**
     * Returns whether consecutive events are covered.
     *
     * @param low the first event
     * @param high the last event
     * @return whether all of them are in this set
     */
    default boolean coversAll(ReplicaId origin, long low, long high) {
        long next = low;
        while (covers(origin, next)) {
            long end = alikeUntil(origin, next, high);
            if (end == high) {
                return true;
            }
            next = end + 1;
        }
        return false;
    }

    /**
     * Returns the union of this cover and another one.
     *
     * @return a live view of both
     */
    default DotCover or(DotCover other) {
        if (other == NONE || other == this) {
            return this;
        }
        return this == NONE ? other : new CoverUnion(this, other);
    }

    /**
     * Returns the dots that this cover contains and another one does not.
     *
     * @param other the dots to leave out
     * @return a live view of both
     */
    default DotCover without(DotCover other) {
        return new CoverDifference(this, other);
    }
}
