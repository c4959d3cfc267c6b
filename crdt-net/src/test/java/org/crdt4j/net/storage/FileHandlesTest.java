// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot needs handles for its file, the next journal and the directory. Without one of them it is put off, and the replica goes on. */
@Timeout(300)
final class FileHandlesTest {

    private static final String REFUSAL = "Too many open files";

    private final AtomicInteger handles = new AtomicInteger(Integer.MAX_VALUE);

    @TempDir
    Path directory;

    private final class ScarceDisk implements Disk {
        @Override
        public OpenFile open(Path file) throws IOException {
            takeHandle(file);
            return Disk.super.open(file);
        }

        @Override
        public OpenDirectory openDirectory(Path path) throws IOException {
            takeHandle(path);
            return Disk.super.openDirectory(path);
        }

        private void takeHandle(Path path) throws IOException {
            if (handles.getAndDecrement() <= 0) {
                throw new FileSystemException(path.toString(), null, REFUSAL);
            }
        }
    }

    private Replica open() {
        return Replica.builder("eu")
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH, new ScarceDisk()))
                .open();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void checkpoint_throws_andWorksWithThreeHandles(int free) {
        Directory files = new Directory(directory);
        try (Replica replica = open()) {
            replica.counter("orders").increment();
            handles.set(free);
            String message =
                    assertThrows(RuntimeException.class, replica::checkpoint).getMessage();
            assertTrue(message.contains(REFUSAL), message);
            assertFalse(Files.exists(files.temporarySnapshot()) || Files.exists(files.journal(2)));
            replica.counter("orders").increment();

            handles.set(3);
            replica.checkpoint();
            assertTrue(Files.exists(files.snapshot(2)));
            handles.set(Integer.MAX_VALUE);
        }
        try (Replica replica = open()) {
            assertEquals(2, replica.counter("orders").value());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void snapshotThatIsDue_failsNoUpdate_andIsWrittenLater(int free) {
        int pages = 0;
        try (CapturedLog log = new CapturedLog("org.crdt4j.net", "org.crdt4j.replica");
                Replica replica = open()) {
            handles.set(free);
            while (pages < 15) {
                replica.map("pages").put(pages++, "x".repeat(100_000));
            }
            Await.until(
                    "the warning",
                    () -> !log.with("snapshot", "keeps all changes").isEmpty());

            handles.set(Integer.MAX_VALUE);
            while (pages < 60) {
                replica.map("pages").put(pages++, "x".repeat(100_000));
            }
            assertEquals(Optional.empty(), replica.storageFailure());
        }
        assertFalse(Files.exists(new Directory(directory).snapshot(1)));
        try (Replica replica = open()) {
            assertEquals(pages, replica.map("pages").size());
        }
    }
}
