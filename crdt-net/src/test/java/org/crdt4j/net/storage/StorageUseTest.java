// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What applications and operators do to a storage while it is in use, or between two uses: nothing is lost, and the refusal says what to do. */
final class StorageUseTest {

    @TempDir
    Path directory;

    private static Replica open(Path directory) {
        return Replica.builder("eu").storage(DurableStorage.open(directory)).open();
    }

    private static Set<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return new TreeSet<>(
                    files.map(file -> file.getFileName().toString()).toList());
        }
    }

    private static Path latest(Path directory, String kind) throws IOException {
        return directory.resolve(names(directory).stream()
                .filter(name -> name.startsWith(kind + "-"))
                .reduce((first, second) -> second)
                .orElseThrow());
    }

    @Test
    void secondReplicaWithTheSameStorage_isRefused_andTheFirstGoesOn() {
        DurableStorage storage = DurableStorage.open(directory);
        try (Replica first = Replica.builder("first").storage(storage).open()) {
            first.set("tags").add("before");
            IllegalStateException refusal = assertThrows(
                    IllegalStateException.class,
                    () -> Replica.builder("second").storage(storage).open());
            assertTrue(refusal.getMessage().contains("a storage of its own"), refusal::getMessage);
            first.set("tags").add("after");
        }
        try (Replica again = open(directory)) {
            assertEquals(Set.of("before", "after"), again.set("tags").snapshot());
        }
    }

    @Test
    void missingSnapshot_isRefused_inEachGeneration_andNothingIsDeleted() throws IOException {
        for (int generation = 1; generation <= 3; generation++) {
            Path home = directory.resolve("generation-" + generation);
            try (Replica replica = open(home)) {
                for (int checkpoint = 1; checkpoint < generation; checkpoint++) {
                    replica.checkpoint();
                }
            }
            Path snapshot = latest(home, "snapshot");
            Path elsewhere = Files.move(snapshot, directory.resolve("elsewhere"));
            Set<String> left = names(home);
            CorruptDataException refusal = assertThrows(CorruptDataException.class, () -> DurableStorage.open(home));
            assertTrue(refusal.getMessage().contains(snapshot.getFileName() + " is missing"), refusal::getMessage);
            assertEquals(left, names(home));
            Files.move(elsewhere, snapshot);
            open(home).close();
        }
    }

    @Test
    void interruptedThread_keepsWhatItWrites_andTheOthersGoOn() {
        try (Replica replica = open(directory)) {
            Thread.currentThread().interrupt();
            replica.set("tags").add("interrupted");
            replica.checkpoint();
            assertTrue(Thread.interrupted(), "it is still interrupted");
            replica.set("tags").add("after");
            Thread.currentThread().interrupt();
        }
        try (Replica again = open(directory)) { // still interrupted
            assertEquals(Set.of("interrupted", "after"), again.set("tags").snapshot());
        }
        assertTrue(Thread.interrupted(), "it is still interrupted");
    }

    @Test
    void interruptsAtAnyMoment_loseNothing() throws InterruptedException {
        Set<String> expected = new TreeSet<>();
        try (Replica replica = open(directory)) {
            List<Thread> writers = new ArrayList<>();
            for (int number = 0; number < 4; number++) {
                String writer = "writer " + number + " ";
                for (int element = 0; element < 20; element++) {
                    expected.add(writer + element);
                }
                writers.add(new Thread(() -> {
                    for (int element = 0; element < 20; element++) {
                        replica.set("tags").add(writer + element);
                    }
                }));
            }
            writers.forEach(Thread::start);
            while (writers.stream().anyMatch(Thread::isAlive)) {
                for (Thread writer : writers) {
                    writer.interrupt();
                    writer.join(1);
                }
            }
            for (Thread writer : writers) {
                writer.join();
            }
        }
        try (Replica again = open(directory)) {
            assertEquals(expected, new TreeSet<>(again.<String>set("tags").snapshot()));
        }
    }

    @Test
    void backupPutBackInPlace_losesNothing_thoughItMakesEventsBeforeItMeetsAPeer() throws IOException {
        Path probe = Files.createFile(directory.resolve("probe"));
        Assumptions.assumeTrue(
                DirectoryFingerprint.of(probe) != DirectoryFingerprint.UNKNOWN,
                "this file system does not number its files");
        Path home = directory.resolve("home");
        try (Replica peer = Replica.builder("us").open()) {
            Set<String> expected = new TreeSet<>();
            try (Replica replica = open(home)) {
                replica.set("tags").add("kept");
                expected.add("kept");
            }
            Map<String, byte[]> backup = new TreeMap<>();
            for (String name : names(home)) {
                backup.put(name, Files.readAllBytes(home.resolve(name)));
            }
            try (Replica replica = open(home)) {
                for (int tag = 0; tag < 40; tag++) {
                    replica.set("tags").add("after the backup " + tag);
                    expected.add("after the backup " + tag);
                }
                meet(replica, peer);
            }
            for (Map.Entry<String, byte[]> file : backup.entrySet()) {
                Files.write(home.resolve(file.getKey()), file.getValue());
            }
            try (Replica replica = open(home)) {
                for (int tag = 0; tag < 40; tag++) {
                    replica.set("tags").add("after putting back " + tag);
                    expected.add("after putting back " + tag);
                }
                meet(replica, peer);
                assertEquals(expected, peer.set("tags").snapshot());
                assertEquals(expected, replica.set("tags").snapshot());
            }
        }
    }

    private static void meet(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
    }

    @Test
    void deletedJournal_isNoticedByTheNextUpdate() throws IOException {
        try (Replica replica = open(directory)) {
            replica.set("tags").add("before");
            Path journal = latest(directory, "journal");
            Files.delete(journal);
            UncheckedIOException failure = assertThrows(
                    UncheckedIOException.class, () -> replica.set("tags").add("after"));
            assertTrue(failure.getMessage().contains(journal + " was deleted"), failure::getMessage);
        }
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void deletedSnapshot_isNoticedSoon(Durability durability) throws IOException {
        try (Replica replica = Replica.builder("eu")
                .storage(DurableStorage.open(directory, durability))
                .open()) {
            Path snapshot = latest(directory, "snapshot");
            Files.delete(snapshot);
            int updates = durability == Durability.POWER_LOSS ? 1 : 100;
            UncheckedIOException failure = assertThrows(UncheckedIOException.class, () -> {
                for (int update = 0; update < updates; update++) {
                    replica.counter("visits").increment();
                }
            });
            assertTrue(failure.getMessage().contains(snapshot + " was deleted"), failure::getMessage);
        }
    }

    @Test
    void deletedDirectory_isNamedAsTheReason() throws IOException {
        Path data = directory.resolve("data");
        try (Replica replica = open(data)) {
            try (Stream<Path> files = Files.list(data)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(data);
            UncheckedIOException failure = assertThrows(
                    UncheckedIOException.class, () -> replica.set("tags").add("after"));
            assertTrue(failure.getMessage().contains("the directory " + data + " was deleted"), failure::getMessage);
        }
    }

    @Test
    void refusal_saysWhatTheSystemSays() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        UncheckedIOException refusal = assertThrows(UncheckedIOException.class, () -> DurableStorage.open(file));
        assertTrue(refusal.getMessage().contains(file + " is a file, not a directory"), refusal::getMessage);
    }

    @Test
    void newDirectories_areForced_withAllAboveThemThatAreNew() {
        List<Path> forced = new ArrayList<>();
        Disk disk = new Disk() {
            @Override
            public void forceDirectory(Path names) throws IOException {
                forced.add(names);
                Disk.super.forceDirectory(names);
            }
        };
        Path home = directory.resolve("a").resolve("b");
        DurableStorage.open(home, Durability.POWER_LOSS, disk).close();
        assertTrue(forced.containsAll(List.of(directory.resolve("a"), directory)), forced::toString);
    }

    @Test
    void directory_staysLocked_whenItsFilesAreReadMeanwhile() throws IOException, InterruptedException {
        Process holder =
                Jvm.of(HoldingProcess.class).process(directory.toString()).start();
        try {
            assertEquals('r', holder.getInputStream().read(), "it has the storage open, and has read all files in it");
            IllegalStateException refusal =
                    assertThrows(IllegalStateException.class, () -> DurableStorage.open(directory));
            // Reading the file has released a POSIX lock, so the text names the holder. Windows keeps its lock.
            String byWhom = OS.WINDOWS.isCurrentOs() ? "another process" : "process " + holder.pid();
            assertTrue(refusal.getMessage().contains("in use by " + byWhom), refusal::getMessage);
        } finally {
            holder.destroyForcibly().waitFor();
        }
        open(directory).close();
    }

    private static Object numberOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    /* many file systems give the next directory the number of the deleted one */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot move a directory that has an open file")
    void copyWithTheNumberOfADirectoryThatWasDeletedInUse_isNotInUse() throws IOException {
        Path deleted = Files.createDirectory(directory.resolve("deleted"));
        Object number = numberOf(deleted);
        DirectoryLock forgotten = DirectoryLock.of(deleted);
        byte[] lock = Files.readAllBytes(deleted.resolve(DirectoryLock.NAME));
        /* on Linux an open file keeps the directory in which it is, so it is moved out first */
        Files.move(deleted.resolve(DirectoryLock.NAME), directory.resolve("old lock"));
        Files.delete(deleted);
        Path copy = Files.createDirectory(directory.resolve("copy"));
        for (int more = 0; more < 200 && !Objects.equals(number, numberOf(copy)); more++) {
            copy = Files.createDirectory(directory.resolve("copy" + more));
        }
        Files.write(copy.resolve(DirectoryLock.NAME), lock);
        DirectoryLock taken = DirectoryLock.of(copy);
        forgotten.close();
        Path moved = Files.move(copy, directory.resolve("moved"));
        assertThrows(IllegalStateException.class, () -> DirectoryLock.of(moved));
        taken.close();
    }

    @Test
    void onlyFileSystemsThatStoreTheNumbersOfFiles_tellCopies() {
        for (String type : List.of("ext4", "xfs", "btrfs", "apfs", "nfs4")) {
            assertTrue(DirectoryFingerprint.hasStableInodes(type), type);
        }
        for (String type : List.of("exfat", "vfat", "msdos", "fuseblk", "fuse.sshfs", "cifs", "")) {
            assertFalse(DirectoryFingerprint.hasStableInodes(type), type);
        }
    }
}
