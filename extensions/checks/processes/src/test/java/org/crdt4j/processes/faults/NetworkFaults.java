// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Server;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.Journal;
import org.crdt4j.processes.model.SpaceName;

/** Connections break, or go silent. */
final class NetworkFaults {
    private static final int BACKLOG = 150;

    private NetworkFaults() {}

    static void resetConnections(Cluster cluster, Choices choices) {
        for (int count = 0; count < 6; count++) {
            choices.of(cluster.members()).link().reset();
            choices.of(cluster.servers()).directLink().reset();
            Waits.pause(choices.briefMillis() / 4);
        }
        cluster.devices().forEach(device -> device.process().tell(Command.RECONNECT));
    }

    /** Commits and uploads arrive, but their senders do not learn it, and repeat them. */
    static void loseAnswers(Cluster cluster, Choices choices) {
        Server server = choices.of(cluster.servers());
        Device device = choices.of(cluster.devices());
        server.link().loseAnswers();
        device.link().loseAnswers();
        choices.pauseBriefly();
        server.link().repair();
        device.goOnline();
    }

    static void takeServerOffline(Cluster cluster, Choices choices) {
        Server server = choices.of(cluster.servers());
        server.link().silence();
        server.process().tell(Command.WRITE_MANY, choices.of(SpaceName.SHARED), BACKLOG);
        Waits.pause(2 * choices.briefMillis());
        server.link().repair();
    }

    /** The client comes back at any server. */
    static void takeClientOffline(Cluster cluster, Choices choices) {
        Device device = choices.of(cluster.devices());
        device.link().silence();
        device.process().call(Command.WRITE_MANY, choices.of(SpaceName.SHARED), BACKLOG);
        choices.pauseBriefly();
        device.use(choices.of(cluster.servers()));
        device.goOnline();
    }

    /** The unsent changes need three messages. The link is slow, and breaks at about the time when the second is on its way. */
    static void interruptUploadInParts(Cluster cluster, Choices choices) {
        Device device = choices.of(cluster.devices());
        device.link().silence();
        device.process().call(Command.WRITE_MANY, SpaceName.LARGE, 2 * Setup.MAX_MESSAGE_BYTES / Journal.PADDING_BYTES);
        device.goOnline();
        device.link().slowDown(Setup.MAX_MESSAGE_BYTES);
        Waits.pause(1_000 + choices.briefMillis());
        device.use(choices.of(cluster.servers()));
        device.goOnline();
    }
}
