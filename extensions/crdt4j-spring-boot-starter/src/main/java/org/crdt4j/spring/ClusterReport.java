// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.net.node.PeerStatus;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** Describes a replica, the members of its cluster, and how stale it is. It asks no peer, and visits no object. */
final class ClusterReport {

    private ClusterReport() {}

    static Map<String, Object> of(Replica replica, @Nullable GossipNode node, LastLink lastLink) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("name", replica.name());
        report.put("replicaId", replica.id().toString());
        Map<String, Object> staleness = new LinkedHashMap<>();
        staleness.put(
                "behind",
                replica.stats().behind().values().stream()
                        .mapToLong(Long::longValue)
                        .sum());
        if (node != null) {
            List<PeerStatus> peers = node.peers();
            report.put("address", node.address().toString());
            report.put("closed", node.isClosed());
            report.put(
                    "members",
                    node.members().stream().map(member -> of(member, peers)).toList());
            staleness.put("hasData", node.hasData());
            staleness.put("peers", peers.size());
            peers.stream()
                    .map(PeerStatus::silentFor)
                    .min(Comparator.naturalOrder())
                    .ifPresentOrElse(
                            silence -> staleness.put("silentMillis", silence.toMillis()),
                            () -> lastLink.lostAt().ifPresent(time -> staleness.put("aloneSince", time.toString())));
        }
        report.put("staleness", staleness);
        return report;
    }

    private static Map<String, Object> of(MemberStatus member, List<PeerStatus> peers) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("id", member.id().toString());
        report.put("name", member.name());
        if (member.address() != null) {
            report.put("address", member.address().toString());
        }
        report.put("state", member.state().name());
        for (PeerStatus peer : peers) {
            if (peer.id().equals(member.id())) {
                report.put("silentMillis", peer.silentFor().toMillis());
                peer.unseen().ifPresent(events -> report.put("unseen", events));
            }
        }
        return report;
    }
}
