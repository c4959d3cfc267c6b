// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records that wait together are written together. */
final class JournalFileTest {
    private static final long SEED = 1;

    private final FailingDisk disk = new FailingDisk(Long.MAX_VALUE);
    private final Random random = new Random(SEED);
    private final List<byte[]> appended = new ArrayList<>();
    private Path snapshot;
    private JournalFile journal;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        snapshot = Files.createFile(directory.resolve("snapshot"));
        journal = JournalFile.create(disk, directory.resolve("journal"), snapshot);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
    }

    private void append(int count, int bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            byte[] content = new byte[bytes];
            random.nextBytes(content);
            journal.append(content);
            appended.add(content);
        }
    }

    private void assertFileHas(List<byte[]> expected) throws IOException {
        List<byte[]> read = new ArrayList<>();
        JournalScan scan = JournalScan.of(Disk.SYSTEM, journal.file(), snapshot, read::add);
        assertArrayEquals(expected.toArray(), read.toArray(), "seed " + SEED);
        assertTrue(scan.damagedTail().isEmpty(), "seed " + SEED);
    }

    @Test
    void shortRecords_takeOneWrite() throws IOException {
        append(256, 100);
        disk.failAfter(1);
        journal.persist(Durability.PROCESS_CRASH);
        assertFileHas(appended);
    }

    @Test
    void recordsOfAllSizes_areInTheFileInOrder_whenPersistReturns() throws IOException {
        for (int round = 0; round < 8; round++) {
            for (int run = 0; run < 6; run++) {
                append(random.nextInt(300), 1 + random.nextInt(500));
                append(random.nextInt(3), (1 << 16) - 20 + random.nextInt(8));
            }
            journal.persist(Durability.PROCESS_CRASH);
            assertFileHas(appended);
        }
    }

    @Test
    void failedWrite_confirmsNoneOfItsRecords_andKeepsTheEarlierOnes() throws IOException {
        append(10, 100);
        journal.persist(Durability.POWER_LOSS);
        append(10, 100);
        disk.failAfter(0);
        assertThrows(IOException.class, () -> journal.persist(Durability.PROCESS_CRASH));
        assertThrows(IOException.class, () -> journal.persist(Durability.PROCESS_CRASH));
        assertTrue(journal.hasFailed());
        List<byte[]> read = new ArrayList<>();
        JournalScan.of(Disk.SYSTEM, journal.file(), snapshot, read::add);
        assertEquals(15, read.size(), "this disk takes half of the write, and then refuses to truncate it");
        assertFileHas(appended.subList(0, 15));
    }
}
