// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.math.BigInteger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/** What an operator can do about a member, or a replica ID, that will not return. Each call is logged, and returns what it has done. */
final class GoneMember {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    private final ReplicaId id;
    private final Replica replica;
    private final @Nullable GossipNode node;

    GoneMember(ReplicaId id, Replica replica, @Nullable GossipNode node) {
        this.id = id;
        this.replica = replica;
        this.node = node;
    }

    Map<String, Object> retire() {
        refuseIfPresent();
        Set<ReplicaId> retired = new TreeSet<>(replica.version().origins());
        if (node == null) {
            replica.retire(id);
        } else {
            node.retire(id);
        }
        retired.removeAll(replica.version().origins());
        LOGGER.log(Level.INFO, "{0} has retired {1} at a request to the actuator for {2}", replica.name(), retired, id);
        return Map.of("retired", retired.stream().map(ReplicaId::toString).toList());
    }

    Map<String, Object> reclaimRights(boolean mayBeAlone, boolean showsNames) {
        refuseIfPresent();
        if (node != null) {
            catchUp(node, mayBeAlone);
            refuseIfPresent();
        }
        Map<String, BigInteger> rights = replica.reclaimRights(id);
        LOGGER.log(
                Level.INFO,
                "{0} has reclaimed the rights of {1} in {2} counters at a request to the actuator",
                replica.name(),
                id,
                rights.size());
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("counters", rights.size());
        result.put("rights", rights.values().stream().reduce(BigInteger.ZERO, BigInteger::add));
        if (showsNames) {
            result.put("rightsByCounter", new TreeMap<>(rights));
        }
        return result;
    }

    /* The replica itself would take the rights of a member that runs, and both would then spend them. */
    private void refuseIfPresent() {
        List<MemberStatus> members = node == null ? List.of() : node.members();
        for (MemberStatus member : members) {
            if (member.state().isPresent() && isUsedBy(member.id())) {
                throw new IllegalStateException(
                        id + " belongs to the member " + member.name() + " at " + member.address()
                                + ", which is present, and may have taken that ID over from a member that has left; stop it first,"
                                + " and wait until " + member.id() + " is listed as DEAD or LEFT");
            }
        }
    }

    /* An earlier incarnation of a member has ended, but the member may have taken later ones since its start. */
    private boolean isUsedBy(ReplicaId member) {
        return (member.id() == id.id() && member.incarnation() <= id.incarnation())
                || replica.parts().succession().isUsedBy(id, member);
    }

    /* A peer may know of sales that this replica has not seen yet. */
    private static void catchUp(GossipNode node, boolean mayBeAlone) {
        if (node.isClosed() || !node.hasData()) {
            throw new IllegalStateException(
                    "this instance is not ready, so it may not know what the member has spent; use an instance that is ready");
        }
        int peers = node.peers().size();
        if (peers == 0 && !mayBeAlone) {
            throw new IllegalStateException(
                    "this instance has no peer, so it may not know what the member has spent; wait until the other instances"
                            + " are linked, or add \"alone\": true to the request if no other instance is left");
        }
        try {
            node.catchUp(peers, CATCH_UP).join();
        } catch (CompletionException tooFewPeers) {
            throw new IllegalStateException(
                    "this instance could not catch up with its peers, so it may not know what the member has spent; try again",
                    tooFewPeers);
        }
    }
}
