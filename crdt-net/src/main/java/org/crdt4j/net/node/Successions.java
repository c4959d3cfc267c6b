// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.replica.Replica;

/** Hands identities of members that have left over to new members, see {@link org.crdt4j.replica.Succession}. */
final class Successions implements NodeListener {

    private final Replica replica;

    Successions(Replica replica) {
        this.replica = replica;
    }

    /*
     * Only for linked peers, not for members reported by others: such a report may be late, and an identity given to a member that has left
     * would be lost.
     */
    @Override
    public void linked(ReplicaId peer, String name) {
        try {
            replica.succession().passOn(peer);
        } catch (IllegalStateException closed) { // another member does it
            return;
        }
    }

    @Override
    public void unlinked(ReplicaId peer, String name) {
        replica.succession().forget(peer);
    }

    @Override
    public void memberChanged(MemberStatus member) {
        if (member.state() == MemberState.LEFT) {
            replica.compaction().left(member.id());
        }
    }

    /**
     * Hands the unused identities of a replica that stops over, and its own one too if it leaves permanently. The heir is the first
     * candidate that has not handed over to this replica.
     */
    static void handOver(Replica replica, List<ReplicaId> candidates, boolean forGood) {
        for (ReplicaId heir : candidates) {
            if (forGood
                    ? replica.succession().leave(heir)
                    : replica.succession().disconnect(heir)) {
                return;
            }
        }
    }
}
