// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Rumours;
import org.crdt4j.net.message.Rumour;
import org.crdt4j.net.security.Openings;
import org.jspecify.annotations.Nullable;

/** An error that an implementation of nodes may have, and that {@link NodeFaultsTest} must detect. */
enum NodeFault {
    SUSPICION_NEVER_REFUTED("a suspected node does not refute the suspicion"),
    DROPPED_WITHOUT_REPAIR("no digest replaces changes that were dropped because a peer was slow"),
    TAG_NOT_CHECKED("data that was changed in transit is accepted"),
    REPLAY_ACCEPTED("data that was repeated in transit is accepted");

    final String meaning;

    NodeFault(String meaning) {
        this.meaning = meaning;
    }

    /** Returns what a node with this fault sends instead, null for nothing. */
    @Nullable
    Outgoing sent(ReplicaId self, Outgoing next, boolean standsForDropped) {
        if (this == DROPPED_WITHOUT_REPAIR && standsForDropped && next instanceof Outgoing.Digest) {
            return null;
        }
        boolean speaksOfMembers = next instanceof Outgoing.Ready ready && ready.message() instanceof Rumours;
        if (this != SUSPICION_NEVER_REFUTED || !speaksOfMembers) {
            return next;
        }
        Rumours rumours = (Rumours) ((Outgoing.Ready) next).message();
        List<Rumour> kept = rumours.rumours().stream()
                .filter(rumour -> !rumour.replica().equals(self) || rumour.incarnation() == 0)
                .toList();
        return new Outgoing.Ready(new Rumours(rumours.purpose(), rumours.hash(), kept));
    }

    /** Returns how a node with this fault decrypts records. */
    Openings openings() {
        return switch (this) {
            case TAG_NOT_CHECKED -> Openings.TAG_NOT_CHECKED;
            case REPLAY_ACCEPTED -> Openings.REPLAY_ACCEPTED;
            default -> Openings.PRODUCTION;
        };
    }
}
