// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.verdict.Period;

/** PostgreSQL crashes, or is replaced by its standby. */
final class DatabaseFaults {
    private DatabaseFaults() {}

    static void crashPrimary(Cluster cluster, Choices choices) {
        cluster.database().crashPrimary(choices.briefMillis());
    }

    static void crashStandby(Cluster cluster, Choices choices) {
        cluster.database().crashStandby(choices.briefMillis());
    }

    /** For a moment, the new connections of a server lead to a standby that lags. Its pool keeps them afterwards. */
    static void putStandbyIntoPool(Cluster cluster, Choices choices) {
        Server server = choices.of(cluster.servers());
        cluster.database().setStandbyLagging(true);
        server.link().leadTo(cluster.database().addressOfStandby());
        server.link().reset();
        choices.pauseBriefly();
        server.followPrimary();
        choices.pauseBriefly();
        cluster.database().setStandbyLagging(false);
    }

    static void failOver(Cluster cluster, Choices choices) {
        promoteStandby(cluster);
        useNewPrimary(cluster);
    }

    /** Crashes the primary and promotes the standby, which the servers cannot reach yet. */
    static void promoteStandby(Cluster cluster) {
        if (cluster.setup().reclaimsRights()) {
            cluster.ledger().reclaimsRightsFrom(System.nanoTime());
        }
        cluster.database().failOver();
    }

    /** In half of the cases a deletion is among the lost commits, so that the number of a generation is given out twice. */
    static void failOverAndLoseCommits(Cluster cluster, Choices choices) {
        long start = System.nanoTime();
        cluster.database().detachStandby();
        choices.pauseBriefly();
        if (choices.flip()) {
            DataFaults.deleteNow(cluster, choices);
        }
        choices.pauseBriefly();
        cluster.database().failOverToDetachedStandby();
        cluster.ledger().lostCommits(Period.since(start));
        useNewPrimary(cluster);
    }

    static void useNewPrimary(Cluster cluster) {
        for (Server server : cluster.servers()) {
            server.followPrimary();
            server.link().reset();
        }
        cluster.database().addStandby();
    }
}
