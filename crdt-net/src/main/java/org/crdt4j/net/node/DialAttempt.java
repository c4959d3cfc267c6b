// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * The field {@code attempt} of a greeting. It counts the dials of a node, and names the one peer whose earlier link the connection may
 * replace: the member that the node expects at the address and has no link with. Any other peer that has a link with the node keeps it.
 */
final class DialAttempt {
    /* Nodes of 1.x let an attempt without this bit replace any link. */
    private static final long NAMES_PEER = 1L << 62;
    private static final int PEER_BITS = 24;
    private static final long PEER_MASK = (1L << PEER_BITS) - 1;

    private DialAttempt() {}

    /** Returns the attempt for the dial with a number; {@code missing} is null if it is to replace no link. */
    static long of(long number, @Nullable ReplicaId missing) {
        return NAMES_PEER | (number << PEER_BITS) | (missing == null ? 0 : shortName(missing));
    }

    /** Returns whether the dialing node may have given up its link with the replica that it has reached. */
    static boolean mayReplaceLinkWith(long attempt, ReplicaId reached) {
        return (attempt & PEER_MASK) == shortName(reached);
    }

    /** Returns the attempt in the answer of a node that keeps its earlier link. */
    static long declined(long attempt) {
        return ~attempt;
    }

    private static long shortName(ReplicaId replica) {
        return 1 + Long.remainderUnsigned(replica.id(), PEER_MASK);
    }
}
