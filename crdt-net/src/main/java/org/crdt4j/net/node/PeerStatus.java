// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.transport.PeerAddress;

/**
 * A linked peer, at one moment.
 *
 * @param id its {@linkplain MemberStatus#id ID as a member}
 * @param name its name for people
 * @param remote the address of the other end of the connection
 * @param dialed whether this node dialed
 * @param silentFor the time since its last message
 * @param queuedBytes how many bytes of fresh deltas wait to be sent to it
 * @param unseen how many of the events that this replica has now the peer has not reported yet; empty before its first report. At 0 it
 *     has them all. It reports with each digest, and at once for {@link GossipNode#confirm}
 */
public record PeerStatus(
        ReplicaId id,
        String name,
        PeerAddress remote,
        boolean dialed,
        Duration silentFor,
        int queuedBytes,
        OptionalLong unseen) {

    static PeerStatus of(Link link, VersionVector here, long now) {
        Identity peer = Objects.requireNonNull(link.peer);
        Duration silent = Duration.ofNanos(now - link.liveness.lastHeard());
        VersionVector known = link.receipts.version;
        long own = Math.max(0, here.get(peer.replica()) - known.get(peer.replica()));
        OptionalLong unseen = link.hasShownVersion || !known.isEmpty()
                ? OptionalLong.of(link.receipts.lacks(here) - own)
                : OptionalLong.empty();
        return new PeerStatus(
                peer.replica(), peer.name(), link.remote, link.dialed, silent, link.outbox.pushBytes(), unseen);
    }
}
