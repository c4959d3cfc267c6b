// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Rumour;
import org.jspecify.annotations.Nullable;

/**
 * A tree over all members, which each node computes from the members that it knows. A hash of a member's replica ID decides its level and its
 * position on a ring; its parent is the nearest member of a higher level. A member that joins or leaves thus affects only its neighbours,
 * and nodes that disagree about the members never form a cycle: every path upwards ends.
 */
final class Hierarchy {
    /** One in eight members of a level also belongs to the next higher one. */
    private static final int BITS_A_LEVEL = 3;

    private Hierarchy() {}

    private static long hash(ReplicaId member) {
        long hash = (member.id() ^ 0x5851F42D4C957F2DL) * 0x9E3779B97F4A7C15L + member.incarnation();
        hash = (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
        hash = (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
        return hash ^ (hash >>> 32);
    }

    private static int level(long hash) {
        return Long.numberOfTrailingZeros(hash) / BITS_A_LEVEL;
    }

    /* the shorter way round the ring; to be compared as unsigned, because it can be 2^63 */
    private static long distance(long one, long other) {
        return Math.abs(one - other);
    }

    /** Returns the parent of a member; null if it is the root. Considers only members that are present and have an address. */
    static @Nullable ReplicaId above(ReplicaId member, Iterable<Rumour> others) {
        long own = hash(member);
        ReplicaId nearest = null;
        long place = 0;
        ReplicaId greatest = null;
        long most = own;
        for (Rumour other : others) {
            if (!other.state().isPresent() || other.address().isEmpty()) {
                continue;
            }
            long hash = hash(other.replica());
            if (level(hash) > level(own)) {
                boolean isNearer =
                        nearest == null || Long.compareUnsigned(distance(hash, own), distance(place, own)) < 0;
                nearest = isNearer ? other.replica() : nearest;
                place = isNearer ? hash : place;
            } else if (level(hash) == level(own) && hash > most) {
                greatest = other.replica();
                most = hash;
            }
        }
        return nearest == null ? greatest : nearest;
    }
}
