// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import org.jspecify.annotations.Nullable;

/** The operation that placed a node below its parent, which determines its place among siblings that are not ordered. */
final class SiblingOrder<N> implements Comparable<SiblingOrder<N>> {

    /* For an operation in the log, this is its stamp. Operations before the log only have a rank. */

    private @Nullable Stamp stamp;
    private long rank;

    /** The place among ordered siblings; null while they are not ordered. */
    @Nullable
    SortKey<N> key;

    /** Where the node was before, if the operation has removed it. */
    @Nullable
    FormerPlace<N> former;

    private SiblingOrder(@Nullable Stamp stamp, long rank) {
        this.stamp = stamp;
        this.rank = rank;
    }

    static <N> SiblingOrder<N> by(Stamp stamp) {
        return new SiblingOrder<>(stamp, 0);
    }

    static <N> SiblingOrder<N> before(long rank) {
        return new SiblingOrder<>(null, rank);
    }

    /** Replaces the stamp when the operation is dropped from the log. Ranks ascend in the order of the operations. */
    void settle(long newRank) {
        stamp = null;
        rank = newRank;
    }

    static <N> boolean isAfter(@Nullable SiblingOrder<N> one, @Nullable SiblingOrder<N> other) {
        return one != null && other != null && one.compareTo(other) > 0;
    }

    @Override
    public int compareTo(SiblingOrder<N> other) {
        if (stamp == null) {
            return other.stamp == null ? Long.compare(rank, other.rank) : -1;
        }
        return other.stamp == null ? 1 : stamp.compareTo(other.stamp);
    }
}
