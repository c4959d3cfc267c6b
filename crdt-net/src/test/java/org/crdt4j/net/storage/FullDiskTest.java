// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only one thread gets the error of the disk, and each other writer has to learn the cause too. */
final class FullDiskTest {
    private final FailingDisk disk = new FailingDisk(Long.MAX_VALUE);

    /** The disk refuses the write at once, or takes it and refuses to force it. */
    @ParameterizedTest
    @CsvSource({"PROCESS_CRASH, 0", "POWER_LOSS, 0", "POWER_LOSS, 1"})
    void writersAfterTheFirst_areToldTheCause(Durability durability, int steps, @TempDir Path directory) {
        DurableStorage storage = DurableStorage.open(directory, durability, disk);
        try (Replica replica = Replica.builder("eu").storage(storage).open()) {
            replica.set("tags").add("kept");
            disk.failAfter(steps);

            // This stands for a writer that has met the full disk, and has not told the replica yet.
            storage.append(new byte[] {1});
            assertNamesTheCause(UncheckedIOException.class, storage::force);

            assertNamesTheCause(UncheckedIOException.class, storage::force);
            assertNamesTheCause(
                    UncheckedIOException.class, () -> replica.set("tags").add("concurrent"));
            // The refusal has the reason that the replica keeps, which a node logs when it leaves.
            assertNamesTheCause(
                    IllegalStateException.class, () -> replica.set("tags").add("later"));
        }
    }

    private static void assertNamesTheCause(Class<? extends RuntimeException> type, Executable write) {
        String message = assertThrows(type, write).getMessage();
        assertTrue(message.contains("No space left on device"), message);
    }
}
