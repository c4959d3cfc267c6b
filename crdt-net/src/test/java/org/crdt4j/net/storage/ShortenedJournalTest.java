// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A journal that lacks changes which it had at its clean close is refused until a repair accepts the loss. */
final class ShortenedJournalTest {

    @TempDir
    Path home;

    private Path journal;
    private ReplicaId id;
    private int endOfFirst;
    private int endOfSecond;

    private static Replica open(Path directory) {
        return Replica.builder("eu").storage(DurableStorage.open(directory)).open();
    }

    @BeforeEach
    void storeTwoOrders() throws IOException {
        journal = new Directory(home).journal(1);
        try (Replica replica = open(home)) {
            id = replica.id();
            replica.set("orders").add("first");
            endOfFirst = end();
            replica.set("orders").add("second");
            endOfSecond = end();
        }
    }

    private int end() throws IOException {
        return (int) JournalScan.of(Disk.SYSTEM, journal, new Directory(home).snapshot(1), JournalScan.Sink.NONE)
                .end();
    }

    private void cutAt(int length) throws IOException {
        Files.write(journal, Arrays.copyOf(Files.readAllBytes(journal), length));
    }

    /* Files that exist are overwritten in place, so they keep their inodes. */
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches("journal-.*|snapshot-.*|state")) {
                    Files.write(to.resolve(file.getFileName()), Files.readAllBytes(file));
                }
            }
        }
    }

    private static void assertRefused(Path directory) {
        String message =
                assertThrows(CorruptDataException.class, () -> open(directory)).getMessage();
        assertTrue(message.contains("DurableStorage.repair") && message.contains(directory.toString()), message);
    }

    @ParameterizedTest
    @CsvSource({"0,false", "9,false", "0,true", "9,true"})
    void cutJournal_isRefused_untilItIsRepaired(int intoTheRecord, boolean isFilledWithZeros) throws IOException {
        int size = (int) Files.size(journal);
        cutAt(endOfFirst + intoTheRecord);
        if (isFilledWithZeros) {
            cutAt(size);
        }
        byte[] cut = Files.readAllBytes(journal);
        assertRefused(home);
        assertRefused(home);

        RepairReport report = DurableStorage.repair(home).orElseThrow();
        assertEquals(endOfFirst, report.offset());
        assertArrayEquals(cut, Files.readAllBytes(report.original()));
        assertEquals(Optional.empty(), DurableStorage.repair(home));
        try (Replica replica = open(home)) {
            assertEquals(id.nextIncarnation(), replica.id());
            replica.set("orders").add("third");
        }
        try (Replica replica = open(home)) {
            assertEquals(Set.of("first", "third"), replica.set("orders").snapshot());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, JournalRecord.FIRST})
    void journalWithoutAnyRecord_isRepaired_andAPeerGivesTheChangesBack(int length) throws IOException {
        try (Replica peer = Replica.builder("us").open()) {
            try (Replica replica = open(home)) {
                replica.deltasSince(peer.version()).forEach(peer::receive);
            }
            cutAt(length);
            assertRefused(home);
            assertEquals(0, DurableStorage.repair(home).orElseThrow().keptRecords());
            try (Replica replica = open(home)) {
                replica.set("orders").add("third");
                peer.deltasSince(replica.version()).forEach(replica::receive);
                replica.deltasSince(peer.version()).forEach(peer::receive);
                assertEquals(
                        Set.of("first", "second", "third"),
                        replica.set("orders").snapshot());
                assertEquals(
                        replica.set("orders").snapshot(), peer.set("orders").snapshot());
            }
        }
    }

    @Test
    void completedCopy_opensWithoutARepair() throws IOException {
        byte[] whole = Files.readAllBytes(journal);
        cutAt(endOfSecond - 1);
        assertRefused(home);
        Files.write(journal, whole);
        try (Replica replica = open(home)) {
            assertEquals(Set.of("first", "second"), replica.set("orders").snapshot());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 9})
    void journalThatLacksOnlyItsSeal_opensWithAllChanges(int intoTheSeal) throws IOException {
        cutAt(endOfSecond + intoTheSeal);
        try (Replica replica = open(home)) {
            assertEquals(Set.of("first", "second"), replica.set("orders").snapshot());
        }
    }

    @Test
    void backupOfARunningStorage_opens_alsoWithTheStateOfTheEarlierClose(@TempDir Path backup) throws IOException {
        byte[] closed = Files.readAllBytes(home.resolve(StateFile.NAME));
        try (Replica replica = open(home)) {
            replica.set("orders").add("third");
            copy(home, backup);
        }
        DurableStorage.open(backup).close();
        Files.write(backup.resolve(StateFile.NAME), closed);
        try (Replica replica = open(backup)) {
            assertEquals(3, replica.set("orders").size());
        }
    }

    /* The original may have used its next incarnation since the backup. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(OS.LINUX)
    void repairedBackup_takesANewIdentity(boolean isRestoredInPlace, @TempDir Path backup) throws IOException {
        cutAt(endOfFirst);
        copy(home, backup);
        if (isRestoredInPlace) {
            StateFile.closed(1, endOfSecond).write(Disk.SYSTEM, home); // as at a later close of the original
            copy(backup, home);
        }
        Path restored = isRestoredInPlace ? home : backup;
        assertRefused(restored);
        assertTrue(DurableStorage.repair(restored).isPresent());
        try (Replica replica = open(restored)) {
            assertEquals(Set.of("first"), replica.set("orders").snapshot());
            assertNotEquals(id.id(), replica.id().id());
        }
    }
}
