// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.util.Optional;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.verdict.Period;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncReason;

/** Devices write what a server refuses, lose their access, change their user, or run an earlier release. */
final class ClientFaults {

    private ClientFaults() {}

    /** When the refused value is removed, later changes of its space must reach the servers. */
    static void refuseValue(Cluster cluster, Choices choices) {
        Device device = choices.of(cluster.devices());
        device.process().callUntilDone(Command.WRITE_TOO_MUCH, SpaceName.REFUSING);
        checkPassed(device, choices.of(cluster.servers()), SpaceName.REFUSING);
    }

    /** An unsent change of a revoked space must be set aside, outlast the process, and reach the servers when access returns. */
    static void revokeUnsentWork(Cluster cluster, Choices choices) throws Exception {
        Device device = choices.of(cluster.devices());
        Member server = choices.of(cluster.servers());
        checkPassed(device, server, SpaceName.GUARDED);
        device.link().silence();
        DataFaults.setAccess(cluster, device, Access.NONE, true);
        String id = device.process().callUntilDone(Command.WRITE, SpaceName.GUARDED);
        device.goOnline();
        awaitReason(device, SpaceName.GUARDED, SyncReason.Kind.NO_ACCESS);

        device.process().kill();
        device.start();
        if (device.process()
                .callUntilDone(Command.COUNT_SET_ASIDE, SpaceName.GUARDED)
                .equals("0")) {
            cluster.ledger().violated(Promise.DURABLE, id + " was not set aside", Period.since(System.nanoTime()));
        }
        DataFaults.setAccess(cluster, device, Access.WRITE, true);
        device.goOnline();
        awaitChange(server, SpaceName.GUARDED, id);
    }

    /** While another user is signed in, the owner's change must be neither sent nor dropped. */
    static void changeUser(Cluster cluster, Choices choices) {
        Device device = choices.of(cluster.devices());
        Member server = choices.of(cluster.servers());
        checkPassed(device, server, SpaceName.SHARED_1);
        device.process().callUntilDone(Command.SIGN_IN, "stranger");
        device.goOnline();
        awaitReason(device, SpaceName.SHARED_1, SyncReason.Kind.OTHER_USER);

        long start = System.nanoTime();
        String id = device.process().callUntilDone(Command.WRITE, SpaceName.SHARED_1);
        device.goOnline();
        choices.pauseBriefly();
        if (has(server, SpaceName.SHARED_1, id)) {
            cluster.ledger().violated(Promise.ACCESS, id + " was sent by another user", Period.since(start));
        }
        device.process().callUntilDone(Command.SIGN_IN, device.user());
        device.goOnline();
        awaitChange(server, SpaceName.SHARED_1, id);
    }

    private static void awaitReason(Device device, SpaceName space, SyncReason.Kind kind) {
        Waits.until(device.name() + " reports " + kind, () -> {
            device.process().tell(Command.RECONNECT);
            return device.process().call(Command.REASON, space).equals(Optional.of(kind.name()));
        });
    }

    /**
     * A client of the last release exchanges changes with a server. It is then updated while it has an unsent change, and joins the traffic.
     */
    static void runOldClient(Cluster cluster, Choices choices) throws Exception {
        Member server = choices.of(cluster.servers());
        Device device = cluster.addDeviceOfRelease(choices.of(cluster.devices()).user(), ReleasedVersion.last());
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
        Waits.until(reader.name() + " has " + id, () -> has(reader, space, id));
    }

    private static boolean has(Member reader, SpaceName space, String id) {
        return reader.process().call(Command.HAS_AFTER_CATCHING_UP, space, id).equals(Optional.of("true"));
    }
}
