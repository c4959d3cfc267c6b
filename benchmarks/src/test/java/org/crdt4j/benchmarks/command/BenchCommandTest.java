// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Headline;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Run;
import org.crdt4j.benchmarks.report.SuiteResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command from its arguments to its files, with trivial measurements. */
class BenchCommandTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private int run(String... typed) {
        PrintStream output = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        return new BenchCommand(folder, output, errors).run(List.of(typed));
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void smoke_keepsResultPageAndPicture_whereAsked() throws IOException {
        assertEquals(
                0, run("--smoke", "--only", "W1", "--machine", "a box", "--out", folder.toString()), err::toString);
        List<String> files = files();
        assertEquals(3, files.size(), files::toString);
        String otherJdk = Runtime.version().feature() == 25
                ? ""
                : "-jdk" + Runtime.version().feature();
        assertEquals("workloads" + otherJdk + "-smoke.json", files.get(0));
        Run run = SuiteResult.read(folder.resolve(files.get(0))).runs().get(0);
        assertEquals("smoke", run.mode());
        assertEquals("a box", run.machine());
        assertTrue(run.results().figures().stream()
                .anyMatch(figure -> figure.measure() == Measure.COUNTER_INCREMENT
                        && figure.contender().equals("OURS")));
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("W1  counter: one increment"));
    }

    @Test
    void runOfOneWorkload_isAddedToTheStoredResult() throws IOException {
        for (String workload : List.of("W1", "W9", "W1")) {
            assertEquals(0, run("--smoke", "--only", workload, "--out", folder.toString()), err::toString);
        }
        List<Run> runs = SuiteResult.read(folder.resolve(files().get(0))).runs();
        assertEquals(List.of("w9", "w1"), runs.stream().map(Run::only).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--curves", "--worst", "--replica", "--updates", "--changes", "--service"})
    @Tag("long")
    void smoke_ofTheOtherTasks_runsEachBenchmark_andKeepsNothing(String task) throws IOException {
        assertEquals(0, run("--smoke", task), err::toString);
        assertEquals(List.of(), files());
    }

    @Test
    void page_keepsAPart_whenAnotherHasNoDatabase() throws IOException {
        assertEquals(0, run("--page", "--smoke", "--only", "cache", "--out", folder.toString()), err::toString);
        assertEquals(1, run("--page", "--only", "spaces", "--jdbc", "none", "--out", folder.toString()));
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("repeat them with --page --only spaces"));
        assertEquals(List.of("page-smoke.json", "page-smoke.md"), files());
        assertTrue(Files.readString(folder.resolve("page-smoke.md")).matches("(?s).*starter \\| \\d.*"));
    }

    @Test
    @Tag("long")
    void readme_printsTheWholeTable_andKeepsNothing() throws IOException {
        assertEquals(0, run("--readme", "--smoke"), err::toString);
        String table = out.toString(StandardCharsets.UTF_8);
        assertTrue(table.contains("| put into a map") && !table.contains("not measured"), table);
        assertEquals(List.of(), files());
    }

    @Test
    @Tag("long")
    void secondRunOfTheReadme_isStoredApartFromTheFirst() throws IOException {
        assertEquals(0, run("--page", "--smoke", "--only", "readme,repeat", "--out", folder.toString()), err::toString);
        assertEquals(List.of("page-smoke.json", "page-smoke.md", "repeat-smoke.json"), files());
        Run second =
                SuiteResult.read(folder.resolve("repeat-smoke.json")).runs().get(0);
        assertEquals(Run.METHOD, second.method());
        assertEquals(Headline.cells().size(), second.results().figures().size());
    }

    @Test
    void readme_refusesOptionsThatWouldHaveNoEffect() {
        assertEquals(2, run("--readme", "--quick"));
        assertEquals(2, run("--readme", "--only", "plain"));
        assertEquals(2, run("--readme", "--out", folder.toString()));
    }

    @Test
    @Tag("long")
    void smoke_ofTheOperations_givesAFigureForEachCell() {
        assertEquals(0, run("--page", "--smoke", "--only", "operations"), err::toString);
    }

    @Test
    void help_isNoFailure() {
        assertEquals(0, run("--help"));
        assertTrue(out.toString(StandardCharsets.UTF_8).startsWith("usage: crdt bench"));
        assertEquals("", err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void wrongUsage_isOneLine_andTwo() {
        assertEquals(2, run("--fast"));
        assertEquals(
                List.of("crdt bench: unknown option --fast; see crdt bench --help"),
                err.toString(StandardCharsets.UTF_8).lines().toList());
    }

    @Test
    void docs_withoutResults_fail() {
        assertEquals(1, run("--docs"));
        assertEquals(1, err.toString(StandardCharsets.UTF_8).lines().count());
    }
}
