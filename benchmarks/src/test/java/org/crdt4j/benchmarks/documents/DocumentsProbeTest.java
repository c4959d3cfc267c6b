// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.text.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each job of the probe itself compares its result with the recorded one. */
@Tag("long")
@Timeout(600)
final class DocumentsProbeTest {

    @Test
    void everyLibrary_replaysSavesAndLoadsItsDocuments(@TempDir Path directory) throws Exception {
        try {
            new ProcessBuilder("npm", "--version").start().waitFor();
        } catch (IOException missing) {
            abort("There is no npm here: the benchmark of texts and trees was NOT tested.");
        }
        var extent = new DocumentsProbe.Extent(List.of(Recording.PROGRAM), 1_000, Duration.ZERO, Duration.ZERO, 0);
        Results results = new Results(DocumentsProbe.measure(directory, extent));
        assertEquals(
                Map.of("OURS", 7L, "LORO", 7L, "YJS", 5L),
                results.figures().stream()
                        .collect(Collectors.groupingBy(figure -> figure.cell().contender(), Collectors.counting())));
    }
}
