// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The thread that writes snapshots runs out of heap or cannot be started. That delays the snapshot, and stops no replica. */
@Timeout(300)
final class StorageShortageTest {

    @TempDir
    Path directory;

    private Replica open(Disk disk) {
        return Replica.builder("eu")
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH, disk))
                .open();
    }

    /* It makes a snapshot due. */
    private static Map<Integer, String> pages() {
        Map<Integer, String> pages = new HashMap<>();
        IntStream.range(0, 100).forEach(page -> pages.put(page, page + "x".repeat(20_000)));
        return pages;
    }

    private boolean hasSecondSnapshot() {
        return Files.exists(new Directory(directory).snapshot(2));
    }

    private void assertSnapshotEndsWhole(Replica replica) {
        Await.until("the snapshot", () -> {
            replica.parts().tick();
            return hasSecondSnapshot() || replica.storageFailure().isPresent();
        });
        assertEquals(Optional.empty(), replica.storageFailure());
        replica.close();
        try (Replica reopened = open(Disk.SYSTEM)) {
            assertEquals(pages(), reopened.map("pages").value());
        }
    }

    @Test
    @SuppressWarnings("try") // the refusal only has to last for its block
    void snapshotWithoutAThread_isWrittenLater() {
        open(Disk.SYSTEM).close();
        Replica replica = open(Disk.SYSTEM);
        try (var _ = ThreadStarts.refuse("crdt4j-storage"::equals)) {
            replica.map("pages").putAll(pages());
            replica.parts().tick();
            assertFalse(hasSecondSnapshot());
        }
        assertSnapshotEndsWhole(replica);
    }

    @Test
    void partThatIsWrittenWithoutHeap_isWrittenAgain() {
        AtomicBoolean isArmed = new AtomicBoolean();
        Replica replica = open(new Disk() {
            @Override
            public OpenFile open(Path file) throws IOException {
                OpenFile opened = Disk.SYSTEM.open(file);
                return file.equals(new Directory(directory).temporarySnapshot())
                        ? new Failing(opened, isArmed)
                        : opened;
            }
        });
        isArmed.set(true);
        replica.map("pages").putAll(pages());
        assertSnapshotEndsWhole(replica);
        assertFalse(isArmed.get(), "a write has failed");
    }

    /** A file whose next write throws once it is armed. */
    private record Failing(Disk.OpenFile file, AtomicBoolean isArmed) implements Disk.OpenFile {
        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            if (isArmed.getAndSet(false)) {
                throw new OutOfMemoryError("Java heap space");
            }
            file.write(bytes, at);
        }

        @Override
        public void read(ByteBuffer into, long at) throws IOException {
            file.read(into, at);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
