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
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What was acknowledged is there again, or the damage is named; nothing goes missing in silence. */
final class DurableStorageTest {

    /** Does not tell copies, so that a copy can stand for what a killed process leaves behind. */
    private static final Disk ANYWHERE = new Disk() {
        @Override
        public OpenFile open(Path file) throws IOException {
            return unforced().open(file);
        }

        @Override
        public OpenDirectory openDirectory(Path directory) {
            return () -> {};
        }

        @Override
        public long fingerprint(Path journal) {
            return DirectoryFingerprint.UNKNOWN;
        }
    };

    @TempDir
    Path directory;

    private static Replica open(DurableStorage storage) {
        return Replica.builder("eu").storage(storage).open();
    }

    /* Hundreds of openings would mostly wait for the device. */
    private static Disk unforced() {
        return new FailingDisk(Long.MAX_VALUE);
    }

    private Replica open() {
        return open(DurableStorage.open(directory));
    }

    static Path copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return to;
    }

    private static Path file(Path in, String kind) throws IOException {
        try (Stream<Path> files = Files.list(in)) {
            return files.filter(file -> file.getFileName().toString().startsWith(kind))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void reservedSpace_isGivenBackAtEachClosing() throws IOException {
        for (int opening = 1; opening <= 3; opening++) {
            DurableStorage storage = DurableStorage.open(directory);
            assertTrue(storage.report().cleanlyClosed());
            try (Replica replica = open(storage)) {
                replica.counter("sold").increment();
                assertEquals(opening, replica.counter("sold").value());
                assertEquals(0, replica.id().incarnation());
                assertTrue(Files.size(file(directory, "journal")) > 1 << 20);
                if (opening == 2) {
                    replica.checkpoint();
                }
            }
            assertTrue(Files.size(file(directory, "journal")) < 1 << 10);
        }
    }

    @Test
    void updates_areThereAgain_afterClosing() {
        ReplicaId id;
        try (Replica replica = open()) {
            replica.set("tags").add("new");
            replica.counter("sold").increment(3);
            replica.checkpoint();
            replica.set("tags").add("later");
            id = replica.id();
        }
        DurableStorage storage = DurableStorage.open(directory);
        assertTrue(storage.report().cleanlyClosed());
        assertEquals(1, storage.report().records());
        try (Replica replica = open(storage)) {
            assertEquals(
                    Set.of("new", "later"),
                    Set.copyOf(replica.<String>set("tags").snapshot()));
            assertEquals(3, replica.counter("sold").value());
            assertEquals(id, replica.id());
        }
    }

    @Test
    void updates_areThereAgain_thoughNothingWasClosed() throws IOException {
        Path killed;
        try (Replica replica = open()) {
            replica.set("tags").add("new");
            killed = copy(directory, directory.resolve("killed"));
        }
        DurableStorage storage = DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE);
        assertFalse(storage.report().cleanlyClosed());
        assertTrue(storage.report().damagedTail().isEmpty());
        try (Replica replica = open(storage)) {
            assertEquals(Set.of("new"), Set.copyOf(replica.<String>set("tags").snapshot()));
            assertEquals(0, replica.id().incarnation(), "nothing can be lacking");
        }
    }

    @Test
    void unforcedStorage_takesTheNextIncarnation_unlessItWasClosed() throws IOException {
        Path killed;
        try (Replica replica = open(DurableStorage.open(directory, Durability.PROCESS_CRASH))) {
            replica.set("tags").add("new");
            killed = copy(directory, directory.resolve("killed"));
        }
        try (CapturedLog log = new CapturedLog();
                Replica replica = open(DurableStorage.open(directory, Durability.PROCESS_CRASH))) {
            assertEquals(0, replica.id().incarnation());
            assertEquals(List.of(), log.with("new replica ID"));
        }
        try (CapturedLog log = new CapturedLog();
                Replica replica = open(DurableStorage.open(killed, Durability.PROCESS_CRASH, ANYWHERE))) {
            assertEquals(
                    1,
                    log.with(killed + " may lack its last records", "new replica ID")
                            .size(),
                    log::toString);
            assertEquals(1, replica.id().incarnation());
            assertEquals(Set.of("new"), Set.copyOf(replica.<String>set("tags").snapshot()));
        }
    }

    /* File systems give the number of a deleted directory to a later one, as if it had been moved there and emptied. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot move a directory that has an open file")
    void numberOfADeletedDirectory_doesNotBlockANewOne_thatOfAMovedOneDoes() throws IOException {
        DurableStorage lost = DurableStorage.open(Files.createDirectory(directory.resolve("old")));
        Path moved = Files.move(directory.resolve("old"), directory.resolve("new"));
        assertThrows(IllegalStateException.class, () -> DurableStorage.open(moved));
        try (Stream<Path> files = Files.list(moved)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        try (Replica replica = open(DurableStorage.open(moved))) {
            lost.close();
            replica.set("tags").add("new");
            assertThrows(IllegalStateException.class, () -> DurableStorage.open(moved));
        }
    }

    @Test
    void secondOpener_isTold() {
        try (Replica replica = open()) {
            replica.set("tags").add("new");
            IllegalStateException refusal =
                    assertThrows(IllegalStateException.class, () -> DurableStorage.open(directory));
            assertTrue(refusal.getMessage().contains("in use"), refusal::getMessage);
        }
        open().close();
    }

    /* the elements e0, e1, ... as if the process had ended there */
    private Path killedAfter(int elements) throws IOException {
        try (Replica replica = open()) {
            for (int element = 0; element < elements; element++) {
                replica.set("tags").add("e" + element);
            }
            return copy(directory, directory.resolve("killed"));
        }
    }

    private static long usedBytes(byte[] journal) {
        int end = journal.length;
        while (journal[end - 1] == 0) {
            end--;
        }
        return end;
    }

    @Test
    @Tag("slow")
    void tornTail_isGivenUp_atEachByte() throws IOException {
        Path killed = killedAfter(5);
        Path journal = file(killed, "journal");
        byte[] whole = Files.readAllBytes(journal);
        int previous = 0;
        for (int length = JournalRecord.FIRST; length <= usedBytes(whole); length++) {
            Files.write(journal, Arrays.copyOf(whole, length));
            DurableStorage storage = DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE);
            int records = (int) storage.report().records();
            assertTrue(records >= previous && records <= 5);
            previous = records;
            storage.report().damagedTail().ifPresent(tail -> {
                assertEquals(journal, tail.file());
                assertTrue(storage.mayHaveForgotten());
            });
            storage.close();
        }
        assertEquals(5, previous);
    }

    @Test
    void replica_goesOnAfterATornTail_underItsNextIncarnation() throws IOException {
        Path killed = killedAfter(5);
        Path journal = file(killed, "journal");
        byte[] whole = Files.readAllBytes(journal);
        Files.write(journal, Arrays.copyOf(whole, (int) usedBytes(whole) - 1));
        try (Replica replica = open(DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE))) {
            assertEquals(1, replica.id().incarnation());
            assertEquals(
                    Set.of("e0", "e1", "e2", "e3"),
                    Set.copyOf(replica.<String>set("tags").snapshot()));
            replica.set("tags").add("after");
        }
        DurableStorage again = DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE);
        assertTrue(again.report().damagedTail().isEmpty());
        try (Replica replica = open(again)) {
            assertEquals(1, replica.id().incarnation());
            assertEquals(5, replica.set("tags").size());
        }
    }

    /* in a full build every 15th bit, so each byte and each place in a byte; all of them in a thorough one */
    private static int bitStep() {
        return Scale.of(1) < 7 ? 15 : 1;
    }

    @Test
    @Tag("slow")
    @Tag("scale-10")
    void wrongBit_isNamedOrEndsTheJournal_neverMore() throws IOException {
        Path killed = killedAfter(4);
        Path journal = file(killed, "journal");
        byte[] whole = Files.readAllBytes(journal);
        int refused = 0;
        int tails = 0;
        for (int bit = 0; bit < 8 * usedBytes(whole); bit += bitStep()) {
            byte[] spoilt = whole.clone();
            spoilt[bit / 8] ^= (byte) (1 << (bit % 8));
            Files.write(journal, spoilt);
            try (DurableStorage storage = DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE)) {
                StorageReport report = storage.report();
                assertEquals(
                        3, report.records(), "only the last record cannot be told from one that was being written");
                assertEquals(journal, report.damagedTail().orElseThrow().file());
                tails++;
            } catch (CorruptDataException refusal) {
                assertTrue(refusal.getMessage().contains(journal + " at byte "), refusal::getMessage);
                refused++;
            }
        }
        assertTrue(refused > tails && tails > 0, refused + " refused, " + tails + " tails");
    }

    @Test
    @Tag("scale-10")
    void wrongBitInTheSnapshot_isNamed() throws IOException {
        Path killed;
        try (Replica replica = open()) {
            replica.set("tags").add("new");
            replica.checkpoint();
            killed = copy(directory, directory.resolve("killed"));
        }
        Path snapshot = file(killed, "snapshot");
        byte[] whole = Files.readAllBytes(snapshot);
        for (int bit = 0; bit < 8 * whole.length; bit += bitStep()) {
            byte[] spoilt = whole.clone();
            spoilt[bit / 8] ^= (byte) (1 << (bit % 8));
            Files.write(snapshot, spoilt);
            DurableStorage storage = DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE);
            CorruptDataException refusal = assertThrows(CorruptDataException.class, () -> open(storage));
            assertTrue(refusal.getMessage().contains(snapshot + " at byte "), refusal::getMessage);
        }
    }

    @Test
    void missingFile_isNamed() throws IOException {
        Path killed = killedAfter(2);
        Path lacking = copy(killed, directory.resolve("lacking"));
        Files.delete(file(lacking, "journal"));
        assertThrows(CorruptDataException.class, () -> DurableStorage.open(lacking));
        Files.delete(file(killed, "snapshot"));
        assertThrows(CorruptDataException.class, () -> DurableStorage.open(killed, Durability.POWER_LOSS, ANYWHERE));
    }

    /* adds elements, and keeps a snapshot occasionally; returns what was acknowledged before the disk failed */
    private static Set<String> addUntilFull(Path into, FailingDisk disk) {
        Set<String> acknowledged = new TreeSet<>();
        try (Replica replica = open(DurableStorage.open(into, Durability.POWER_LOSS, disk))) {
            for (int element = 0; element < 9; element++) {
                replica.set("tags").add("e" + element);
                acknowledged.add("e" + element);
                if (element % 3 == 2) {
                    replica.checkpoint();
                }
            }
        } catch (UncheckedIOException full) {
            assertTrue(full.getCause().getMessage().contains("No space left"), full.getCause()::getMessage);
        }
        return acknowledged;
    }

    @Test
    @Tag("slow")
    void fullDisk_isReported_andDamagesNothing_atEachStep() {
        boolean full = true;
        for (int step = 0; full; step++) {
            Path into = directory.resolve("step" + step);
            FailingDisk disk = new FailingDisk(step);
            Set<String> acknowledged = addUntilFull(into, disk);
            full = disk.hasFailed();
            try (Replica replica = open(DurableStorage.open(into, Durability.POWER_LOSS, unforced()))) {
                Set<String> kept = Set.copyOf(replica.<String>set("tags").snapshot());
                assertTrue(kept.containsAll(acknowledged), "step " + step + ": " + acknowledged + " but " + kept);
                assertTrue(
                        kept.size() <= acknowledged.size() + 1, "step " + step + ": " + acknowledged + " but " + kept);
                replica.set("tags").add("after");
            }
            try (Replica replica = open(DurableStorage.open(into, Durability.POWER_LOSS, unforced()))) {
                assertTrue(replica.set("tags").contains("after"), "step " + step);
            }
        }
    }

    @Test
    void nobodyHearsOfWhatCouldNotBeKept() {
        FailingDisk disk = new FailingDisk(Long.MAX_VALUE);
        List<byte[]> pushed = new ArrayList<>();
        Replica replica = open(DurableStorage.open(directory, Durability.POWER_LOSS, disk));
        replica.onPush(pushed::add);
        replica.set("tags").add("kept");
        assertEquals(1, pushed.size());
        disk.failAfter(1); // the write still gets there, forcing it does not
        assertThrows(UncheckedIOException.class, () -> replica.set("tags").add("not kept"));
        assertEquals(1, pushed.size());
        assertThrows(IllegalStateException.class, () -> replica.set("tags").add("after"));
        assertThrows(IllegalStateException.class, replica::digest);
        replica.close();
    }

    private static void meet(Replica one, Replica other) {
        one.deltasSince(other.version()).forEach(other::receive);
        other.deltasSince(one.version()).forEach(one::receive);
        assertEquals(
                one.<String>set("tags").snapshot(), other.<String>set("tags").snapshot());
    }

    private void assumeStableInodes() throws IOException {
        Path probe = Files.createFile(directory.resolve("probe"));
        Assumptions.assumeTrue(
                DirectoryFingerprint.of(probe) != DirectoryFingerprint.UNKNOWN,
                "this file system does not number its files");
    }

    @Test
    void copiedDirectory_goesOnAsAnotherReplica() throws IOException {
        assumeStableInodes();
        Path home = directory.resolve("home");
        ReplicaId original;
        try (Replica replica = open(DurableStorage.open(home))) {
            replica.set("tags").add("before");
            original = replica.id();
        }
        Path copied = copy(home, directory.resolve("copied"));
        DurableStorage storage = DurableStorage.open(copied);
        assertTrue(storage.report().copied());
        ReplicaId fresh;
        try (Replica one = open(DurableStorage.open(home));
                Replica other = open(storage)) {
            assertEquals(original, one.id());
            fresh = other.id();
            assertNotEquals(original.id(), fresh.id(), "two copies must not take the same");
            one.set("tags").add("one");
            other.set("tags").add("other");
            other.set("tags").remove("before");
            meet(one, other);
            assertEquals(Set.of("one", "other"), one.<String>set("tags").snapshot());
        }
        try (Replica one = open(DurableStorage.open(home));
                Replica other = open(DurableStorage.open(copied))) {
            assertEquals(original, one.id());
            assertEquals(fresh, other.id(), "it is at home now");
            meet(one, other);
        }
    }

    @Test
    void backupPutBack_losesNothing_thoughItMakesEventsBeforeItMeetsAPeer() throws IOException {
        assumeStableInodes();
        Path home = directory.resolve("home");
        try (Replica peer = Replica.builder("us").open()) {
            try (Replica replica = open(DurableStorage.open(home))) {
                replica.set("tags").add("kept");
            }
            Path backup = copy(home, directory.resolve("backup"));
            try (Replica replica = open(DurableStorage.open(home))) {
                replica.set("tags").add("after the backup");
                meet(replica, peer);
            }
            Files.move(home, directory.resolve("broken"));
            copy(backup, home);
            try (Replica replica = open(DurableStorage.open(home))) {
                replica.set("tags").add("after putting back");
                meet(replica, peer);
                assertEquals(
                        Set.of("kept", "after the backup", "after putting back"),
                        peer.<String>set("tags").snapshot());
            }
        }
    }

    @Test
    void movedDirectory_keepsItsIdentity() throws IOException {
        assumeStableInodes();
        Path home = directory.resolve("home");
        ReplicaId id;
        try (Replica replica = open(DurableStorage.open(home))) {
            replica.set("tags").add("new");
            id = replica.id();
        }
        Path moved = Files.move(home, directory.resolve("moved"));
        DurableStorage storage = DurableStorage.open(moved);
        assertFalse(storage.report().copied());
        try (Replica replica = open(storage)) {
            assertEquals(id, replica.id());
        }
    }

    @Test
    void copyUnderItsOldIdentity_isRefused() throws IOException {
        assumeStableInodes();
        Path home = directory.resolve("home");
        ReplicaId id;
        try (Replica replica = open(DurableStorage.open(home))) {
            id = replica.id();
        }
        Path copied = copy(home, directory.resolve("copied"));
        IllegalArgumentException refusal = assertThrows(
                IllegalArgumentException.class,
                () -> Replica.builder("eu")
                        .storage(DurableStorage.open(copied))
                        .parts()
                        .id(id)
                        .open());
        assertTrue(refusal.getMessage().contains("copy"), refusal::getMessage);
        try (Replica replica = Replica.builder("eu")
                .storage(DurableStorage.open(copied))
                .parts()
                .id(id.nextIncarnation())
                .open()) {
            assertEquals(id.nextIncarnation(), replica.id(), "whoever says so knows that it is the only copy");
        }
    }
}
