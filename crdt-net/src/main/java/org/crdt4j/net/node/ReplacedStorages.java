// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.internal.BoundedMap;
import org.crdt4j.net.membership.Roster;
import org.crdt4j.net.message.Identity;

/**
 * Warns if a peer with a storage returns under its name as another replica, as it does after a start without its volume. That peer cannot
 * tell such a start from its first one. Part of {@link Peers}.
 */
final class ReplacedStorages {
    private static final int REMEMBERED = 1000;

    private final Roster<Link> roster;
    private final Outputs outputs;

    /** The latest peer with a storage for each name. */
    private final Map<String, ReplicaId> latest = new BoundedMap<>(REMEMBERED);

    /** The names that several nodes have used at the same time, and that therefore identify none. */
    private final Map<String, Boolean> shared = new BoundedMap<>(REMEMBERED);

    ReplacedStorages(String ownName, Roster<Link> roster, Outputs outputs) {
        this.roster = roster;
        this.outputs = outputs;
        shared.put(ownName, true);
    }

    /** Checks a new peer that has a storage. To be called only while this node keeps a link with each member. */
    void met(Identity peer) {
        ReplicaId earlier = latest.put(peer.name(), peer.replica());
        if (earlier == null || earlier.id() == peer.replica().id() || shared.containsKey(peer.name())) {
            return;
        }
        if (roster.link(earlier) != null) {
            shared.put(peer.name(), true);
        } else {
            outputs.add(new Action.Warn(log -> log.hasAnotherStorage(peer.name(), earlier)));
        }
    }
}
