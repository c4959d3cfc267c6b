// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster as this node sees it, at one moment. Other nodes may see it differently for a while.
 *
 * @param id the replica ID with which its node has started. It names the member in {@code retire}, {@code reclaimRights}, {@code transfer} and
 *     {@code rightsByMember}, even if its replica has taken over another replica ID since
 * @param name its name for people
 * @param address where it listens, as reported by others unless it is linked; null if unknown
 * @param state its state
 * @param incarnation how often it had to refute a wrong state about itself
 */
public record MemberStatus(
        ReplicaId id, String name, @Nullable PeerAddress address, MemberState state, long incarnation) {

    static MemberStatus of(Rumour belief) {
        return new MemberStatus(
                belief.replica(),
                belief.name(),
                Members.address(belief.address()),
                belief.state(),
                belief.incarnation());
    }
}
