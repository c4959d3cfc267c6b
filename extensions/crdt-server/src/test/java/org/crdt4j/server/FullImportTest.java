// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.endpoint.YLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import says which documents editors could not add to. */
@Tag("slow")
final class FullImportTest {

    @Test
    void documentsBeyondALimit_areImportedAndNamed(@TempDir Path export) throws IOException {
        Files.write(export.resolve("small"), DenseUpdates.PASTE.of(1, 10));
        Files.write(export.resolve("long"), DenseUpdates.PASTE.of(1, 10_000));
        Files.write(export.resolve("dense"), DenseUpdates.EMPTY_MAPS.of(1, 10_000));
        YLimits limits = YLimits.defaults().withDocumentBytes(50_000).withHeapBytes(2 << 20);
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open()) {
            YImport.Report report = YImport.into(spaces).withLimits(limits).fromFolder(export);
            assertEquals(3, report.imported());
            assertEquals(Set.of("dense", "long"), report.full());
            assertTrue(report.toString().endsWith("[dense, long]"), report.toString());
            assertEquals(Set.of(), YImport.into(spaces).fromFolder(export).full());
        }
    }
}
