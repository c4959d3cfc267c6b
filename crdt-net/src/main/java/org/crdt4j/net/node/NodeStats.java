// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Map;
import org.crdt4j.net.reason.RejectReason;

/**
 * The counters of a node since its start.
 *
 * @param bytesIn bytes received over all connections
 * @param bytesOut bytes sent over all connections
 * @param messagesIn messages between replicas that were received
 * @param messagesOut messages between replicas that were sent
 * @param digestsOut how many of these were digests
 * @param collapses fresh deltas and answers that did not fit into the queue of a peer and were replaced by a digest
 * @param reconnects how often an earlier peer was linked again, whichever side dialed
 * @param membership the counters for the members of the cluster
 * @param rejects refusals by this node, by reason; reasons that did not occur are absent
 * @param rejectedBy refusals of this node reported by peers, by reason
 */
public record NodeStats(
        long bytesIn,
        long bytesOut,
        long messagesIn,
        long messagesOut,
        long digestsOut,
        long collapses,
        long reconnects,
        MembershipStats membership,
        Map<RejectReason, Long> rejects,
        Map<RejectReason, Long> rejectedBy) {

    /** Copies the maps. */
    public NodeStats {
        rejects = Map.copyOf(rejects);
        rejectedBy = Map.copyOf(rejectedBy);
    }

    /** Returns how often this node refused for one reason. */
    public long rejects(RejectReason reason) {
        return rejects.getOrDefault(reason, 0L);
    }
}
