// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NextGenerationTest {

    private static final NextGeneration.CommitListener UNEXPECTED = new NextGeneration.CommitListener() {
        @Override
        public void committed(long number, JournalFile journal) {
            fail("committed");
        }

        @Override
        public void discarded(String reason) {
            fail(reason);
        }
    };

    /** The disk thread may get to the commit first. A writer that waits for it must not take its failure for a success. */
    @Test
    void commitThatHasFailed_failsTheWriterThatAwaitsIt(@TempDir Path path) throws IOException {
        FailingDisk disk = new FailingDisk(Long.MAX_VALUE);
        Directory directory = new Directory(path);
        try (SnapshotFile snapshot = SnapshotFile.create(disk, directory.temporarySnapshot())) {
            NextGeneration next = new NextGeneration(disk, directory, snapshot, 1);
            disk.failAfter(0);

            IOException first = assertThrows(IOException.class, () -> next.commit(UNEXPECTED));

            assertSame(first, assertThrows(IOException.class, () -> next.awaitCommit(UNEXPECTED)));
        }
    }
}
