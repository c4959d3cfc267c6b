// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged record costs what stands behind it, and nothing else. */
final class RepairTest {

    private static final int ELEMENTS = 9;

    @TempDir
    Path directory;

    private Replica open() {
        return Replica.builder("eu").storage(DurableStorage.open(directory)).open();
    }

    private Path file(String kind) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(kind + "-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private ReplicaId fill() {
        try (Replica replica = open()) {
            for (int element = 0; element < ELEMENTS; element++) {
                replica.set("tags").add("element " + element);
            }
            return replica.id();
        }
    }

    /* where an element stands in the journal */
    private static int find(byte[] journal, String element) {
        byte[] wanted = element.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at + wanted.length <= journal.length; at++) {
            if (Arrays.equals(journal, at, at + wanted.length, wanted, 0, wanted.length)) {
                return at;
            }
        }
        throw new IllegalArgumentException(element);
    }

    @Test
    void directoryWithRightChecksumsThatDoesNotOpen_isNotCalledSound(@TempDir Path other) {
        try (Replica replica =
                Replica.builder("eu").storage(DurableStorage.open(other)).open()) {
            replica.counter("visits").increment();
        }
        try (DurableStorage storage = DurableStorage.open(other)) {
            storage.loadRecords().forEach(storage::append);
        }

        assertThrows(
                CorruptDataException.class,
                () -> Replica.builder("eu").storage(DurableStorage.open(other)).open());
        assertThrows(CorruptDataException.class, () -> DurableStorage.repair(other));
    }

    @Test
    void damagedRecord_costsWhatFollows_andTheReportSaysSo() throws IOException {
        ReplicaId id = fill();
        Path journal = file("journal");
        byte[] damaged = Files.readAllBytes(journal);
        damaged[find(damaged, "element 5")] ^= 1;
        Files.write(journal, damaged);
        CorruptDataException refusal = assertThrows(CorruptDataException.class, this::open);
        assertTrue(refusal.getMessage().contains("crdt repair"), refusal::getMessage);

        RepairReport report = DurableStorage.repair(directory).orElseThrow();

        assertEquals(journal, report.file());
        assertEquals(5, report.keptRecords());
        assertEquals(ELEMENTS - 6, report.lostRecords());
        assertArrayEquals(damaged, Files.readAllBytes(report.original()));
        assertEquals(Optional.empty(), DurableStorage.repair(directory), "once is enough");
        Set<String> expected = new TreeSet<>();
        for (int element = 0; element < 5; element++) {
            expected.add("element " + element);
        }
        try (Replica replica = open()) {
            assertEquals(expected, replica.set("tags").snapshot());
            assertEquals(id.nextIncarnation(), replica.id(), "peers may know what was given up");
            replica.set("tags").add("after");
        }
        try (Replica replica = open()) {
            assertTrue(replica.set("tags").contains("after"));
        }
    }

    @Test
    void recordsAfterARunOfZeros_areFound() throws IOException {
        fill();
        byte[] damaged = Files.readAllBytes(file("journal"));
        Arrays.fill(damaged, find(damaged, "element 2"), find(damaged, "element 5") + 9, (byte) 0);
        Files.write(file("journal"), damaged);
        assertThrows(CorruptDataException.class, this::open);
        assertEquals(
                ELEMENTS - 6, DurableStorage.repair(directory).orElseThrow().lostRecords());
    }

    @Test
    void zerosAfterATornRecord_areSkippedInBlocks() throws IOException {
        fill();
        Path journal = file("journal");
        byte[] intact = Files.readAllBytes(journal);
        int zeros = 8 << 20;
        Files.write(journal, Arrays.copyOf(Arrays.copyOf(intact, find(intact, "element 5")), zeros));

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        JournalScan scan = JournalScan.of(Disk.SYSTEM, journal, file("snapshot"), JournalScan.Sink.NONE);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(5, scan.records());
        assertTrue(scan.damagedTail().isPresent());
        assertTrue(allocated < zeros / 2, allocated + " bytes allocated");
    }

    @Test
    void damagedSnapshot_costsEverythingHere_andPeersGiveItBack() throws IOException {
        ReplicaId id = fill();
        try (Replica peer = Replica.builder("peer").open()) {
            try (Replica replica = open()) {
                replica.checkpoint();
                replica.set("tags").add("after the snapshot");
                replica.deltasSince(peer.version()).forEach(peer::receive);
            }
            Path snapshot = file("snapshot");
            byte[] damaged = Files.readAllBytes(snapshot);
            damaged[damaged.length / 2] ^= 1;
            Files.write(snapshot, damaged);
            assertThrows(CorruptDataException.class, this::open);

            RepairReport report = DurableStorage.repair(directory).orElseThrow();

            assertEquals(snapshot, report.file());
            assertFalse(report.isSnapshotKept());
            assertTrue(report.lostRecords() > 0);
            assertArrayEquals(damaged, Files.readAllBytes(report.original()));
            assertEquals(Optional.empty(), DurableStorage.repair(directory), "once is enough");
            try (Replica replica = open()) {
                assertNotEquals(id, replica.id());
                peer.deltasSince(replica.version()).forEach(replica::receive);
                assertEquals(ELEMENTS + 1, replica.set("tags").size());
            }
        }
    }

    @Test
    void damagedBeginning_costsNoRecord() throws IOException {
        fill();
        Path journal = file("journal");
        byte[] damaged = Files.readAllBytes(journal);
        damaged[0] ^= 1;
        Files.write(journal, damaged);
        RepairReport report = DurableStorage.repair(directory).orElseThrow();
        assertEquals(ELEMENTS, report.keptRecords());
        assertEquals(0, report.offset());
        try (Replica replica = open()) {
            assertEquals(ELEMENTS, replica.set("tags").size());
        }
    }

    @Test
    void wholeStorage_isLeftAlone() {
        ReplicaId id = fill();
        assertEquals(Optional.empty(), DurableStorage.repair(directory));
        try (Replica replica = open()) {
            assertEquals(id, replica.id());
            assertThrows(IllegalStateException.class, () -> DurableStorage.repair(directory), "it is in use");
        }
        Path missing = directory.resolve("missing");
        UncheckedIOException refusal = assertThrows(UncheckedIOException.class, () -> DurableStorage.repair(missing));
        assertTrue(refusal.getMessage().contains(missing + " is not there"), refusal::getMessage);
    }
}
