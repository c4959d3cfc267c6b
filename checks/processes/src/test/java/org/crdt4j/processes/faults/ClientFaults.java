// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.util.Optional;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;

/** Devices write what a server refuses, or run an earlier release. */
final class ClientFaults {

    private ClientFaults() {}

    /** When the refused value is removed, later changes of its space must reach the servers. */
    static void refuseValue(Cluster cluster, Choices choices) {
        Device device = choices.of(cluster.devices());
        device.process().callUntilDone(Command.WRITE_TOO_MUCH, SpaceName.REFUSING);
        checkPassed(device, choices.of(cluster.servers()), SpaceName.REFUSING);
    }

    /** A client of release 0.3.0 exchanges changes with a server. It is then updated while it has an unsent change, and joins the traffic. */
    static void runOldClient(Cluster cluster, Choices choices) throws Exception {
        Member server = choices.of(cluster.servers());
        Device device = cluster.addDeviceOfRelease(choices.of(cluster.devices()).user(), "0.3.0");
        checkPassed(device, server, SpaceName.SHARED_1);
        checkPassed(server, device, SpaceName.SHARED_1);

        device.link().silence();
        String id = device.process().callUntilDone(Command.WRITE, SpaceName.SHARED_1);
        device.process().closeAndKill();
        device.start();
        device.goOnline();
        awaitChange(server, SpaceName.SHARED_1, id);
    }

    private static void checkPassed(Member writer, Member reader, SpaceName space) {
        String idAndToken = writer.process().callUntilDone(Command.WRITE_AND_CONFIRM, space);
        awaitChange(reader, space, idAndToken.split(" ", 2)[0]);
    }

    private static void awaitChange(Member reader, SpaceName space, String id) {
        Waits.until(
                reader.name() + " has " + id,
                () -> reader.process()
                        .call(Command.HAS_AFTER_CATCHING_UP, space, id)
                        .equals(Optional.of("true")));
    }
}
