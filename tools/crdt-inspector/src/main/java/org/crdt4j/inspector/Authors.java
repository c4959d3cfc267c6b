// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.replica.ObjectChange;

/** Determines the replicas that have made a reported change, by name. Called by one thread at a time, in the order of the changes. */
final class Authors {

    private static final int MAX_NAMES = 3;

    private final GossipNode node;
    private VersionVector seen;

    Authors(GossipNode node) {
        this.node = node;
        seen = node.replica().version();
    }

    /** Returns the names of the peers whose events are new with this change; empty if it is local, or if the version does not show it. */
    String of(ObjectChange<?> change) {
        VersionVector before = seen;
        seen = change.version();
        return change.local() || seen.equals(before) ? "" : names(before, seen);
    }

    private String names(VersionVector before, VersionVector after) {
        List<ReplicaId> origins = after.origins().stream()
                .filter(origin -> after.get(origin) > before.get(origin))
                .filter(origin -> !origin.equals(node.replica().id()))
                .toList();
        if (origins.size() > MAX_NAMES) {
            return origins.size() + " peers";
        }
        List<MemberStatus> members = node.members();
        return String.join(
                ", ", origins.stream().map(origin -> name(members, origin)).toList());
    }

    private static String name(List<MemberStatus> members, ReplicaId origin) {
        return members.stream()
                .filter(member -> member.id().equals(origin))
                .map(MemberStatus::name)
                .findFirst()
                .orElse(origin.toString());
    }
}
