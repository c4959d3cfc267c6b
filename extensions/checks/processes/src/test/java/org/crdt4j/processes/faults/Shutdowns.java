// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.verdict.Period;

/** A process ends in order, at a random moment of another fault. A server closes its endpoint, its follower and its spaces. */
final class Shutdowns {

    /* A server first waits for its requests and its follower, so only in a long outage does it begin to close its spaces. */
    private static final List<Duration> OUTAGES =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(8), Duration.ofSeconds(12));

    private Shutdowns() {}

    static void closeServerInAnOutage(Cluster cluster, Choices choices) throws Exception {
        Server server = choices.of(cluster.servers());
        CompletableFuture<?> closed = server.process().closeAfter(choices.briefMillis());
        if (choices.flip()) {
            DatabaseFaults.crashPrimary(cluster, choices);
        } else {
            breakLink(server, choices);
            server.link().repair();
        }
        restart(cluster, choices, server, closed);
    }

    /** The server has all devices, and is storing their uploads when the primary fails. In half of the cases the standby lags. */
    static void closeServerInAFailover(Cluster cluster, Choices choices) throws Exception {
        Server server = choices.of(cluster.servers());
        for (Device device : cluster.devices()) {
            device.use(server);
            device.goOnline();
        }
        boolean lags = choices.flip();
        long start = System.nanoTime();
        if (lags) {
            cluster.database().detachStandby();
        }
        choices.pauseBriefly();
        Connection lock = cluster.database().holdCommits();
        CompletableFuture<?> closed;
        try (lock) {
            for (Device device : cluster.devices()) {
                device.process().call(Command.WRITE_MANY, choices.of(SpaceName.SHARED), 1);
            }
            choices.pauseBriefly();
            closed = server.process().closeAfter(choices.briefMillis());
            if (lags) {
                cluster.database().failOverToDetachedStandby();
                cluster.ledger().lostCommits(Period.since(start));
            } else {
                DatabaseFaults.promoteStandby(cluster);
            }
        }
        boolean _ = Waits.within(choices.of(OUTAGES), closed::isDone);
        DatabaseFaults.useNewPrimary(cluster);
        restart(cluster, choices, server, closed);
    }

    static void closeClient(Cluster cluster, Choices choices) throws Exception {
        Device device = choices.of(cluster.devices());
        CompletableFuture<?> closed = device.process().closeAfter(choices.briefMillis());
        if (choices.flip()) {
            DatabaseFaults.crashPrimary(cluster, choices);
        } else {
            breakLink(device, choices);
        }
        device.process().killWhenClosed(closed);
        device.link().repair();
        device.start();
    }

    private static void breakLink(Member member, Choices choices) {
        if (choices.flip()) {
            member.link().silence();
        } else {
            member.link().loseAnswers();
        }
        choices.pauseBriefly();
    }

    private static void restart(Cluster cluster, Choices choices, Server server, CompletableFuture<?> closed)
            throws Exception {
        cluster.routeDevicesTo(cluster.otherThan(server));
        server.process().killWhenClosed(closed);
        ProcessFaults.restart(cluster, choices, server);
    }
}
