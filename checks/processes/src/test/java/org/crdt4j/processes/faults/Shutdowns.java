// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.util.concurrent.CompletableFuture;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.verdict.Period;

/** A process ends in order, at a random moment of another fault. A server closes its endpoint, its follower and its spaces. */
final class Shutdowns {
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

    /** The server has all devices, so it may be storing an upload when the primary fails. In half of the cases the standby lags. */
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
        cluster.devices().forEach(device -> device.process().tell(Command.HURRY));
        CompletableFuture<?> closed = server.process().closeAfter(choices.briefMillis());
        if (lags) {
            cluster.database().failOverToDetachedStandby();
            cluster.ledger().lostCommits(Period.since(start));
        } else {
            DatabaseFaults.promoteStandby(cluster);
        }
        choices.pauseBriefly();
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
