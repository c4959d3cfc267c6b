// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.NodeProcess;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.model.SpaceName;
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
        cluster.database().failOver();
        useNewPrimary(cluster);
    }

    /** The space that gets deleted is deleted in half of the cases while the commits are being lost, since a generation is then given out twice. */
    static void failOverAndLoseCommits(Cluster cluster, Choices choices) {
        long start = System.nanoTime();
        if (choices.flip()) {
            cluster.ledger().deleted(Period.openEnded(start));
            NodeProcess server = choices.of(cluster.servers()).process();
            CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS)
                    .execute(() -> server.send(Command.DELETE, SpaceName.DELETED));
        }
        cluster.database().failOverLosing(2 * choices.briefMillis());
        cluster.ledger().lostCommits(Period.since(start));
        useNewPrimary(cluster);
    }

    private static void useNewPrimary(Cluster cluster) {
        for (Server server : cluster.servers()) {
            server.followPrimary();
            server.link().reset();
        }
        cluster.database().addStandby();
    }
}
