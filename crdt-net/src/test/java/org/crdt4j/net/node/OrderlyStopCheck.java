// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.VersionVector;

/** A node that stops in order ends within its limit. If it reports no remaining changes, other sites have had all that it had at the call. */
final class OrderlyStopCheck {
    private static final Duration LIMIT = NodeTimers.standard().close();

    private final SimulatedCluster<Participant.Real> cluster;
    private final List<SimulatedSite> sites;

    /** All that each site has had on any of its disks. A node cannot know that a peer has lost a disk after its answer. */
    private final Map<SimulatedSite, VersionVector> everHeld = new HashMap<>();

    int handedOver;
    int reported;

    OrderlyStopCheck(SimulatedCluster<Participant.Real> cluster, List<SimulatedSite> sites) {
        this.cluster = cluster;
        this.sites = sites;
    }

    /** Notes what a site has, also if it has just ended. */
    void observe(SimulatedSite site) {
        everHeld.merge(site, site.node().replica.events(), VersionVector::join);
    }

    /** Begins to stop the node of a site, and checks the outcome unless the node crashes before. */
    void stop(SimulatedSite site, boolean forGood) {
        SimulatedNode<Participant.Real> node = site.node();
        VersionVector accepted = node.replica.events();
        node.beforeFarewell = () -> checkOutcome(site, accepted);
        node.stop(forGood);
        cluster.schedule(cluster.now + LIMIT.plusSeconds(1).toNanos(), () -> {
            if (node.up) {
                throw new IllegalStateException(site + " still runs after the limit of its stop");
            }
        });
    }

    private void checkOutcome(SimulatedSite site, VersionVector accepted) {
        if (site.node().remaining > 0) {
            reported++;
            return;
        }
        handedOver++;
        VersionVector elsewhere = VersionVector.empty();
        for (SimulatedSite other : sites) {
            if (other != site) {
                observe(other);
                elsewhere = elsewhere.join(everHeld.get(other));
            }
        }
        if (!elsewhere.covers(accepted)) {
            throw new IllegalStateException(
                    site + " has stopped with " + accepted + " and reports nothing, but the others have " + elsewhere);
        }
    }
}
