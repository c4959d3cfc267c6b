// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Page;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LibrarySuiteTest {

    private static final Path REPOSITORY = Path.of("..");

    @Test
    void pages_areWhatTheStoredResultsSay() throws IOException {
        assertEquals(Set.of(), LibrarySuite.create().stalePages(REPOSITORY).keySet(), "run ./crdt bench --docs");
    }

    @Test
    void eachFigure_isMeasuredByOnePart() throws IOException {
        assertEquals(List.of(), LibrarySuite.create().cellsWithoutOnePart());
    }

    @Test
    void pages_showEachCellOnceItIsMeasured() throws IOException {
        Suite suite = LibrarySuite.create();
        Map<String, Run> runs = suite.runs(REPOSITORY);
        for (Part part : suite.published()) {
            JsonArray entries = runs.get(part.name()).results();
            new Results(entries)
                    .missing(part.cells())
                    .forEach(cell -> entries.add(Results.time(cell.measure(), cell.size(), cell.contender(), 1)));
        }
        StringBuilder all = new StringBuilder();
        for (Page page : suite.pages()) {
            all.append(page.template().render(runs));
        }
        assertTrue(all.toString().contains("| table of 10,000: find |"));
        assertTrue(all.toString().contains("| recipe with ZGC |"));
        assertFalse(all.toString().contains("{{"));
    }

    @Test
    void storedRuns_shareNoCell() throws IOException {
        List<Cell> cells = LibrarySuite.create().runs(REPOSITORY).values().stream()
                .flatMap(run -> new Results(run.results()).figures().stream())
                .map(Figure::cell)
                .toList();
        assertEquals(cells.size(), Set.copyOf(cells).size());
    }

    @Test
    void readme_listsEachPartWithItsMinutes() throws IOException {
        String readme = Files.readString(Path.of("README.md"));
        for (Part part : LibrarySuite.create().parts()) {
            assertTrue(readme.contains("| `" + part.name() + "` | " + part.minutes() + " |"), part.name());
        }
    }

    @Test
    void storedRun_isWrittenAsItWasRead(@TempDir Path directory) throws IOException {
        Run run = Run.read(Path.of("results", "readme.json"));
        run.write(directory.resolve("copy.json"));
        assertEquals(run, Run.read(directory.resolve("copy.json")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--page", "--quick", "--page --only", "--page --only readme,unknown", "--docs --only readme"})
    void wrongUsage_measuresNothing(String arguments, @TempDir Path directory) throws Exception {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(errors, true, StandardCharsets.UTF_8);
        assertEquals(
                BenchCommand.USAGE,
                new BenchCommand(LibrarySuite.create(), directory, err, err).run(List.of(arguments.split(" "))));
        assertNotEquals(0, errors.size());
        assertFalse(Files.exists(directory.resolve("benchmarks")));
    }
}
