// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.NodeProcess;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Waits;

/** Processes end, stand still, or have a wrong clock. */
final class ProcessFaults {
    private ProcessFaults() {}

    static void killServer(Cluster cluster, Choices choices) throws Exception {
        Server server = choices.of(cluster.servers());
        cluster.routeDevicesTo(cluster.otherThan(server));
        server.process().kill();
        restart(cluster, choices, server);
    }

    /** One server is silent for longer than its lease. Another starts meanwhile, and may take its identity. */
    static void fenceServer(Cluster cluster, Choices choices) throws Exception {
        Server silent = choices.of(cluster.servers());
        Server other = cluster.otherThan(silent);
        cluster.routeDevicesTo(silent);
        silent.link().silence();
        if (choices.flip()) {
            silent.process().suspend();
        }
        Waits.pause(cluster.setup().lease().toMillis());
        other.process().kill();
        restart(cluster, choices, other);
        silent.process().resume();
        silent.link().repair();
    }

    static void restart(Cluster cluster, Choices choices, Server server) throws IOException {
        server.start();
        Device device = choices.of(cluster.devices());
        device.use(server);
        device.goOnline();
    }

    static void killClient(Cluster cluster, Choices choices) throws Exception {
        Device device = choices.of(cluster.devices());
        device.process().kill();
        device.start();
    }

    static void suspend(Cluster cluster, Choices choices) throws Exception {
        List<NodeProcess> processes = List.of(
                choices.of(cluster.servers()).process(),
                choices.of(cluster.devices()).process());
        for (NodeProcess process : processes) {
            process.suspend();
            choices.pauseBriefly();
            process.resume();
        }
    }

    /** The clocks of servers may differ by up to a minute. The clock stays wrong. */
    static void setClockOfServer(Cluster cluster, Choices choices) {
        choices.of(cluster.servers()).process().call(Command.SET_CLOCK, choices.flip() ? 20_000 : -20_000);
    }

    /** The clock of a device may be wrong by any amount. It stays wrong. */
    static void setClockOfClient(Cluster cluster, Choices choices) {
        Duration error = choices.of(List.of(Duration.ofMinutes(5), Duration.ofHours(7), Duration.ofDays(400)));
        choices.of(cluster.devices())
                .process()
                .call(Command.SET_CLOCK, choices.flip() ? error.toMillis() : -error.toMillis());
    }
}
