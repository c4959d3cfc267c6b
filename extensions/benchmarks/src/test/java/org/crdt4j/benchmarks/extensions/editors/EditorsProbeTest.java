// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(600)
final class EditorsProbeTest {

    @Test
    void everyServer_servesItsPages_andPassesOnEveryEdit(@TempDir Path directory) throws Exception {
        try {
            new ProcessBuilder("npm", "--version").start().waitFor();
        } catch (IOException missing) {
            abort("There is no npm here: the benchmark of editors was NOT tested.");
        }
        JsonArray entries = EditorsProbe.measure(directory, new EditorsProbe.Sizes(20, 30, 10, 0, 1));
        Path keystrokes = directory.resolve("keystrokes.json");
        KeystrokesProbe.measure(directory, new KeystrokesProbe.Counts(3, 3, 3, 3, 3), keystrokes);
        entries.addAll(JsonParser.parseString(Files.readString(keystrokes)).getAsJsonArray());
        Results results = new Results(entries);
        assertEquals(
                Map.of(
                        "editors-heap",
                        6L,
                        "editors-keystroke",
                        6L,
                        "editors-processor",
                        3L,
                        "editors-cold",
                        3L,
                        "editors-median",
                        3L,
                        "editors-p99",
                        3L),
                results.figures().stream()
                        .collect(Collectors.groupingBy(figure -> figure.cell().measure(), Collectors.counting())));
    }
}
