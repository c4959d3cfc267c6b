// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.crdt4j.processes.cluster.Cluster;
import org.crdt4j.processes.cluster.Device;
import org.crdt4j.processes.cluster.Member;
import org.crdt4j.processes.cluster.NodeProcess;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.messages.Waits;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.verdict.Period;
import org.crdt4j.spaces.sync.Access;

/** Operators and applications change the rules or the data under running processes. */
final class DataFaults {
    private static final Optional<String> YES = Optional.of("true");

    private DataFaults() {}

    /** The device must not get what a server writes meanwhile. */
    static void revokeReading(Cluster cluster, Choices choices) throws IOException {
        Device device = choices.of(cluster.devices());
        setAccess(cluster, device, Access.NONE, choices.flip());
        checkNotPassed(cluster, choices, choices.of(cluster.servers()), device);
        setAccess(cluster, device, Access.WRITE, true);
    }

    /** No server may take what the device writes meanwhile. */
    static void revokeWriting(Cluster cluster, Choices choices) throws IOException {
        Device device = choices.of(cluster.devices());
        setAccess(cluster, device, Access.READ, choices.flip());
        checkNotPassed(cluster, choices, device, choices.of(cluster.servers()));
        setAccess(cluster, device, Access.WRITE, true);
    }

    static void setAccess(Cluster cluster, Device device, Access access, boolean tellsServers) throws IOException {
        cluster.accessRules().setGuarded(device.user(), access);
        if (tellsServers) {
            cluster.servers()
                    .forEach(server -> server.process().callUntilDone(Command.ACCESS_CHANGED, SpaceName.GUARDED));
        }
    }

    private static void checkNotPassed(Cluster cluster, Choices choices, Member writer, Member reader) {
        long start = System.nanoTime();
        String id = writer.process().callUntilDone(Command.WRITE, SpaceName.GUARDED);
        choices.pauseBriefly();
        if (reader.process().call(Command.HAS, SpaceName.GUARDED, id).equals(YES)) {
            cluster.ledger()
                    .violated(
                            Promise.ACCESS,
                            reader.name() + " has got " + id + " against the rule",
                            Period.since(start));
        }
    }

    /** A device is offline meanwhile, and so has unsent changes of the old generation. */
    static void delete(Cluster cluster, Choices choices) {
        Device device = choices.of(cluster.devices());
        device.link().silence();
        device.process().call(Command.WRITE, SpaceName.DELETED);
        deleteNow(cluster, choices);
        choices.pauseBriefly();
        device.goOnline();
    }

    static void deleteNow(Cluster cluster, Choices choices) {
        long start = System.nanoTime();
        boolean isDone = choices.of(cluster.servers())
                .process()
                .call(Command.DELETE, SpaceName.DELETED)
                .isPresent();
        cluster.ledger().deleted(isDone ? Period.since(start) : Period.openEnded(start));
    }

    /** Every process must get all objects without being told to catch up. */
    static void importObjects(Cluster cluster, Choices choices) {
        NodeProcess importer = choices.of(cluster.servers()).process();
        String id = importer.callUntilDone(Command.IMPORT);
        for (Member member : cluster.members()) {
            Waits.until(member.name() + " has the import " + id, () -> {
                if (member instanceof Device) {
                    member.process().tell(Command.RECONNECT); // does nothing while the client is connected
                }
                return member.process().call(Command.HAS_IMPORT, id).equals(YES);
            });
        }
    }

    static void restoreFile(Cluster cluster, Choices choices) throws Exception {
        Device device = choices.of(cluster.devices());
        long start = System.nanoTime();
        Path backup = device.backUp();
        choices.pauseBriefly();
        device.process().kill();
        device.restore(backup);
        cluster.ledger().undoneFile(device.name(), Period.since(start));
        device.start();
    }

    static void copyFile(Cluster cluster, Choices choices) throws Exception {
        Device device = choices.of(cluster.devices());
        cluster.addDevice(device.user(), device.backUp());
    }
}
