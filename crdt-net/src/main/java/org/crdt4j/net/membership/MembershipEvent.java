// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/** An action that {@link Membership} requests, or a change that it reports. */
public sealed interface MembershipEvent {

    /**
     * A request to send a message to a linked peer.
     *
     * @param to the peer
     * @param message the message
     */
    record Send(ReplicaId to, LinkMessage message) implements MembershipEvent {}

    /**
     * The state or address of a member has changed.
     *
     * @param before its previous state; null if it was unknown
     * @param after what is known now
     */
    record Changed(@Nullable MemberState before, Rumour after) implements MembershipEvent {}

    /** A member has been removed from the table. */
    record Forgotten(ReplicaId member) implements MembershipEvent {}

    /**
     * The link to a member has stalled for long. A new connection need not wait for the packets that the old one has to retransmit.
     */
    record StoodStill(ReplicaId member) implements MembershipEvent {}

    /**
     * A rumour was refused.
     *
     * @param from the peer that sent it
     * @param reason the reason
     */
    record Refused(ReplicaId from, RejectReason reason) implements MembershipEvent {}
}
