// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots end without further updates, and the directory stays in proportion to the data. */
@Timeout(300)
final class SnapshotProgressTest {

    private static final int PAGE_BYTES = 20_000;

    @TempDir
    Path directory;

    private Replica open(Disk disk) {
        return Replica.builder("eu")
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH, disk))
                .open();
    }

    /* One call makes the first snapshot due, with an object that is encoded without the lock. */
    private static void fill(Replica replica) {
        Map<Integer, String> pages = new HashMap<>();
        IntStream.range(0, 100).forEach(page -> pages.put(page, page + "x".repeat(PAGE_BYTES)));
        replica.map("pages").putAll(pages);
    }

    static long sizeOf(Path directory) {
        return Arrays.stream(directory.toFile().listFiles())
                .mapToLong(File::length)
                .sum();
    }

    private boolean hasSecondSnapshot() {
        return Files.exists(new Directory(directory).snapshot(2));
    }

    private static Disk withoutRoom() {
        return new Disk() {
            @Override
            public long freeBytes(Path any) {
                return 0;
            }
        };
    }

    @Test
    void idleReplica_completesItsSnapshot() {
        try (Replica replica = open(Disk.SYSTEM)) {
            fill(replica);
            while (!hasSecondSnapshot()) {
                assertFalse(Thread.interrupted(), "the snapshot has not ended");
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void closing_completesTheSnapshot() {
        try (Replica replica = open(Disk.SYSTEM)) {
            fill(replica);
        }
        assertTrue(hasSecondSnapshot());
    }

    @Test
    void failedSnapshot_isDeleted_andIsWrittenAtTheFirstOpeningWithRoom() {
        Path unfinished = new Directory(directory).temporarySnapshot();
        FailingDisk full = new FailingDisk(Long.MAX_VALUE);
        try (Replica replica = open(new Disk() {
            @Override
            public OpenFile open(Path file) throws IOException {
                return (file.equals(unfinished) ? full : Disk.SYSTEM).open(file);
            }
        })) {
            full.failAfter(1);
            assertThrows(RuntimeException.class, () -> {
                fill(replica);
                replica.checkpoint();
            });
        }
        assertFalse(Files.exists(unfinished));

        try (Replica replica = open(withoutRoom())) {
            replica.map("pages").remove(0);
        }
        assertFalse(hasSecondSnapshot());
        try (Replica replica = open(Disk.SYSTEM)) {
            assertTrue(hasSecondSnapshot());
            assertEquals(99, replica.map("pages").size());
        }
    }

    @Test
    void abandonedSnapshot_isDeletedBeforeAnythingIsWritten() throws IOException {
        try (Replica replica = open(Disk.SYSTEM)) {
            replica.counter("visits").increment();
        }
        Path abandoned = Files.writeString(new Directory(directory).temporarySnapshot(), "it fills the volume");
        try (Replica replica = open(new Disk() {
            @Override
            public OpenFile open(Path file) throws IOException {
                boolean isFull = Files.exists(abandoned) && Files.notExists(file);
                return (isFull ? new FailingDisk(0) : Disk.SYSTEM).open(file);
            }
        })) {
            assertEquals(1, replica.counter("visits").value());
        }
    }

    @Test
    @Tag("slow")
    void batches_keepTheDirectoryWithinFiveTimesTheData() {
        try (Replica replica = open(Disk.SYSTEM)) {
            for (int batch = 0; batch < 20; batch++) {
                fill(replica);
                long size = sizeOf(directory);
                assertTrue(size < 5 * 100 * PAGE_BYTES + RealSizesTest.ALLOWANCE, size + " bytes");
            }
        }
    }

    @Test
    void checkpoint_freesTheSpaceOfDeletedData() {
        try (Replica replica = open(Disk.SYSTEM)) {
            fill(replica);
            replica.map("pages").clear();
            replica.checkpoint();
        }
        assertTrue(sizeOf(directory) < PAGE_BYTES);
    }
}
