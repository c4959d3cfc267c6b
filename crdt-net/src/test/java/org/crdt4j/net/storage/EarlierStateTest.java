// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory that is set back to an earlier state in place, whatever the times of its files say, and that is changed before it meets a peer. */
final class EarlierStateTest {

    /** The same disk after another start of the machine. */
    private static final Disk AFTER_A_START = new Disk() {
        @Override
        public long boot() {
            return 4711;
        }
    };

    @TempDir
    Path directory;

    private Path home;
    private final Replica peer = Replica.builder("us").open();

    @BeforeEach
    void assumeStableInodes() throws IOException {
        home = Files.createDirectory(directory.resolve("home"));
        Assumptions.assumeTrue(
                DirectoryFingerprint.of(Files.createFile(directory.resolve("probe"))) != DirectoryFingerprint.UNKNOWN,
                "this file system does not number its files");
    }

    private static Replica open(DurableStorage storage) {
        return Replica.builder("eu").storage(storage).open();
    }

    private static void add(Replica replica, String what) {
        for (int number = 0; number < 40; number++) {
            replica.set("tags").add(what + number);
            replica.counter("count").increment();
        }
    }

    private void meet(Replica replica) {
        replica.deltasSince(peer.version()).forEach(peer::receive);
        peer.deltasSince(replica.version()).forEach(replica::receive);
        assertEquals(replica.set("tags").snapshot(), peer.set("tags").snapshot());
        assertEquals(replica.counter("count").value(), peer.counter("count").value());
    }

    private static List<Path> files(Path in) throws IOException {
        try (Stream<Path> files = Files.list(in)) {
            return files.toList();
        }
    }

    /* as rsync --inplace --times does it */
    private static void overwrite(Path from, Path to) throws IOException {
        Set<Path> stray = new TreeSet<>(files(to));
        for (Path file : files(from)) {
            Path target = to.resolve(file.getFileName());
            Files.write(target, Files.readAllBytes(file));
            Files.setLastModifiedTime(target, Files.getLastModifiedTime(file));
            stray.remove(target);
        }
        for (Path file : stray) {
            Files.delete(file);
        }
    }

    private Path backUp() throws IOException {
        Path backup = Files.createDirectories(directory.resolve("backup"));
        for (Path file : files(home)) {
            Path target = backup.resolve(file.getFileName());
            Files.copy(file, target);
            Files.setLastModifiedTime(target, Files.getLastModifiedTime(file));
        }
        return backup;
    }

    private void assertWritesOfBothLives(ReplicaId before, DurableStorage storage) {
        try (Replica replica = open(storage)) {
            assertNotEquals(before, replica.id());
            add(replica, "new");
            meet(replica);
            assertEquals(120, peer.set("tags").size());
            assertEquals(120, peer.counter("count").value());
            assertEquals(0, replica.stats().divergences() + peer.stats().divergences());
        }
        try (Replica again = open(DurableStorage.open(home))) {
            assertEquals(120, again.set("tags").size());
        }
    }

    @Test
    void copyOfARunningReplica_putBackInPlace_losesNothing() throws IOException {
        ReplicaId id;
        Path backup;
        try (Replica replica = open(DurableStorage.open(home))) {
            id = replica.id();
            add(replica, "old");
            backup = backUp();
            add(replica, "lost");
            meet(replica);
        }
        overwrite(backup, home);
        DurableStorage storage = DurableStorage.open(home);
        assertTrue(storage.report().copied());
        assertWritesOfBothLives(id, storage);
    }

    /* leaves behind what a process does that is killed */
    private ReplicaId killedAfter(String what) {
        FailingDisk disk = new FailingDisk(Long.MAX_VALUE);
        Replica replica = open(DurableStorage.open(home, Durability.POWER_LOSS, disk));
        add(replica, what);
        meet(replica);
        disk.die();
        assertThrows(UncheckedIOException.class, replica::close);
        return replica.id();
    }

    @Test
    void killedProcess_keepsItsIdentity() {
        ReplicaId id = killedAfter("old");
        DurableStorage storage = DurableStorage.open(home);
        assertFalse(storage.report().cleanlyClosed());
        try (Replica replica = open(storage)) {
            assertEquals(id, replica.id());
        }
        assertEquals(id, killedAfter("more"));
    }

    /** The image of a machine that was running looks like this. */
    @Test
    void replicaThatWasOpenWhenTheMachineStopped_takesANewIdentity() {
        ReplicaId id = killedAfter("old");
        DurableStorage storage = DurableStorage.open(home, Durability.POWER_LOSS, AFTER_A_START);
        assertTrue(storage.mayBeEarlier());
        try (Replica replica = open(storage)) {
            assertNotEquals(id, replica.id());
            add(replica, "new");
            meet(replica);
            assertEquals(80, peer.counter("count").value());
            replica.receive(peer.digest());
            replica.digest();
            assertEquals(List.of(replica.id()), replica.version().origins(), "the one before adds nothing to versions");
        }
    }

    @Test
    void replicaThatWasClosedWhenTheMachineStopped_keepsItsIdentity() {
        ReplicaId id;
        try (Replica replica = open(DurableStorage.open(home))) {
            add(replica, "old");
            id = replica.id();
        }
        try (Replica replica = open(DurableStorage.open(home, Durability.POWER_LOSS, AFTER_A_START))) {
            assertEquals(id, replica.id());
        }
    }

    /** Two machines go on from one image, each before it meets a peer. */
    @Test
    void replicaThatWasClosedBeforeAnImageWasTaken_takesANewIdentityOnTheOtherMachine() throws IOException {
        ReplicaId id;
        try (Replica replica = open(DurableStorage.open(home, Durability.POWER_LOSS, machine(1, 4711)))) {
            add(replica, "old");
            id = replica.id();
        }
        DurableStorage image = DurableStorage.open(home, Durability.POWER_LOSS, machine(2, 4712));
        assertTrue(image.mayBeEarlier());
        try (Replica replica = open(image)) {
            assertNotEquals(id, replica.id());
            assertEquals(40, replica.counter("count").value());
        }
        try (Replica replica = open(DurableStorage.open(home, Durability.POWER_LOSS, machine(2, 4713)))) {
            assertNotEquals(id, replica.id(), "the same as before");
            add(replica, "new");
            meet(replica);
        }
    }

    private static Disk machine(long machine, long boot) {
        return new Disk() {
            @Override
            public long machine() {
                return machine;
            }

            @Override
            public long boot() {
                return boot;
            }
        };
    }

    @Test
    void machine_isKnownByTheAddressesOfItsOwnDevices() throws IOException {
        Path devices = directory.resolve("net");
        device(devices, "eth0", "02:00:00:00:00:01", "0", true);
        device(devices, "wifi", "02:00:00:00:00:02", "1", true);
        device(devices, "bridge", "02:00:00:00:00:03", "0", false);
        long one = MachineFingerprint.of(devices);
        device(devices, "eth1", "02:00:00:00:00:04", "0", true);
        long more = MachineFingerprint.of(devices);
        assertFalse(MachineFingerprint.differ(one, more));
        device(devices, "eth0", "02:00:00:00:00:05", "0", true);
        assertTrue(MachineFingerprint.differ(one, MachineFingerprint.of(devices)));
        assertFalse(MachineFingerprint.differ(more, MachineFingerprint.of(devices)));
        assertEquals(MachineFingerprint.UNKNOWN, MachineFingerprint.of(directory.resolve("none")));
        assertFalse(MachineFingerprint.differ(one, MachineFingerprint.UNKNOWN));
    }

    private static void device(Path devices, String name, String address, String type, boolean isReal)
            throws IOException {
        Path device = Files.createDirectories(devices.resolve(name));
        Files.writeString(device.resolve("address"), address + "\n");
        Files.writeString(device.resolve("addr_assign_type"), type + "\n");
        if (isReal) {
            Files.createDirectories(device.resolve("device"));
        }
    }

    @Test
    void backupOfAKilledProcess_putBackInPlace_losesNothing() throws IOException {
        FailingDisk disk = new FailingDisk(Long.MAX_VALUE);
        Replica replica = open(DurableStorage.open(home, Durability.POWER_LOSS, disk));
        add(replica, "old");
        Path backup = backUp();
        for (Path file : files(backup)) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_700_000_000_000L));
        }
        Path snapshot = files(backup).stream()
                .filter(file -> file.getFileName().toString().startsWith("snapshot"))
                .findFirst()
                .orElseThrow();
        Files.setLastModifiedTime(snapshot, Files.getLastModifiedTime(home.resolve(snapshot.getFileName())));
        add(replica, "lost");
        meet(replica);
        disk.die();
        assertThrows(UncheckedIOException.class, replica::close);
        overwrite(backup, home);
        DurableStorage storage = DurableStorage.open(home);
        assertTrue(storage.mayBeEarlier());
        assertWritesOfBothLives(replica.id(), storage);
    }
}
