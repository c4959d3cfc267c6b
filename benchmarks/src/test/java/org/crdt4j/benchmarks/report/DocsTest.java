// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files generated from the stored results. */
class DocsTest {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    @TempDir
    private Path folder;

    @Test
    void pagesAndPictures_areWhatTheKeptResultsSay() throws IOException {
        assertEquals(List.of(), new Docs(REPOSITORY).stale(), "run ./crdt bench --docs and commit what it writes");
    }

    @Test
    void docs_areWrittenOnce_andAChangeByHandIsSeen() throws IOException {
        Files.createDirectories(folder.resolve("docs/reference"));
        Files.createDirectories(folder.resolve("benchmarks/results"));
        Files.writeString(
                folder.resolve("benchmarks/results/workloads.json"),
                SuiteResult.of(ReportTest.run(ReportTest.RAW)).json());
        List<Path> written = new Docs(folder).write();
        assertEquals(
                List.of(
                        Path.of("benchmarks/results/workloads.md"),
                        Path.of("benchmarks/results/workloads.svg"),
                        Path.of("docs/reference/performance.md")),
                written);
        String page = Files.readString(folder.resolve("docs/reference/performance.md"));
        assertTrue(page.contains("JDK 17.0.15"), page);
        assertTrue(page.contains("2 shared cores & more"), page);
        assertTrue(page.contains("Commit abc1234"), page);
        assertTrue(page.contains("- W4 set: join of full states, N = 100,000: target missed"), page);
        assertFalse(page.contains("{{"), page);
        assertEquals(List.of(), new Docs(folder).write());
        Files.writeString(folder.resolve("docs/reference/performance.md"), page.replace("2.00x", "1.00x"));
        assertEquals(List.of(Path.of("docs/reference/performance.md")), new Docs(folder).stale());
    }

    @Test
    void results_containOnlyWhatThePageLinks() throws IOException {
        String page = Files.readString(REPOSITORY.resolve("docs/reference/performance.md"));
        Set<String> generated = new TreeSet<>();
        for (SuiteResult result : Archive.read(REPOSITORY.resolve(Docs.RESULTS)).results()) {
            assertTrue(page.contains("/results/" + result.name() + ".md)"), result::name);
            generated.addAll(RunPages.files(result).keySet());
        }
        try (Stream<Path> files = Files.list(REPOSITORY.resolve(Docs.RESULTS))) {
            assertEquals(
                    List.copyOf(generated),
                    files.map(file -> file.getFileName().toString()).sorted().toList());
        }
    }

    @Test
    void archive_findsTheResultOfASectionAndJdk_butNoSmokeRun() {
        Run run = ReportTest.run(ReportTest.RAW);
        SuiteResult measured = SuiteResult.of(run);
        Archive archive = new Archive(List.of(SuiteResult.of(at(run, "2026-01-05T00:00Z", "smoke", "")), measured));
        assertEquals(measured, archive.find(Section.WORKLOADS, "17").orElseThrow());
        assertTrue(archive.find(Section.WORKLOADS, "25").isEmpty());
        assertTrue(archive.find(Section.TREE, "17").isEmpty());
    }

    @Test
    void page_showsTheOldestJdk_andLinksToEach() {
        Run on17 = ReportTest.run(ReportTest.RAW);
        Run on25 = new Run(
                on17.kind(), "full", "", "def5678", "2026-01-04T00:00Z", "any", "25.0.3", List.of(), on17.results());
        Archive archive = new Archive(List.of(SuiteResult.of(on25), SuiteResult.of(on17)));
        assertTrue(
                PerformancePage.render("{{workloads}}", archive).contains("JDK 17.0.15. Commit abc1234, 2026-01-02"));
        assertEquals(
                "[JDK 17, 2026-01-02](../benchmarks/results/workloads.md)"
                        + " and [JDK 25, 2026-01-04](../benchmarks/results/workloads-jdk25.md)",
                PerformancePage.render("{{link workloads}}", archive));
    }

    @Test
    void runOfSingleWorkloads_replacesTheirRows_andACompleteRunAll() throws IOException {
        Run whole = ReportTest.run(ReportTest.RAW);
        Run faster = ReportTest.run("""
                [{"benchmark": "a.W4SetJoin.join", "vmName": "VM", "vmVersion": "17",
                  "params": {"contender": "OURS", "size": "100000"}, "primaryMetric": {"scoreUnit": "ns/op", "rawData": [[777.0]]}}]
                """);
        Path file = folder.resolve("workloads.json");
        Files.writeString(
                file,
                SuiteResult.of(whole)
                        .updatedBy(at(faster, "2026-01-03T00:00Z", "quick", "w4"))
                        .updatedBy(at(faster, "2026-01-04T00:00Z", "quick", "w4"))
                        .json());

        String page = PerformancePage.render("{{workloads}}{{behind}}", Archive.read(folder));

        assertTrue(page.contains("| 777 ns"), page);
        assertTrue(page.contains("389,000 B"), page);
        assertTrue(page.lines().anyMatch(line -> line.matches("Rows W4\\. .*2026-01-04.*")), page);
        assertTrue(page.lines().anyMatch(line -> line.matches("Rows .*W7\\. .*2026-01-02.*")), page);
        assertFalse(page.contains("2026-01-03"), page);
        assertFalse(page.contains("Atomix"), page);
        assertEquals(List.of(whole), SuiteResult.read(file).updatedBy(whole).runs());
    }

    private static Run at(Run run, String finished, String mode, String only) {
        return new Run(
                run.kind(), mode, only, run.commit(), finished, run.machine(), run.jdk(), List.of(), run.results());
    }

    @Test
    void brokenFile_isNamed() throws IOException {
        assertEquals("updates.json: not a list of runs", refusalOf("{}"));
        assertEquals("updates.json: not a list of runs", refusalOf("[]"));
        assertTrue(refusalOf("[{}]").startsWith("updates.json: not a run"));
        assertTrue(refusalOf("[{").startsWith("updates.json: "));
        assertEquals(
                "updates.json: has a run that belongs in workloads.json",
                refusalOf(SuiteResult.of(ReportTest.run(ReportTest.RAW)).json()));
    }

    private String refusalOf(String json) throws IOException {
        Files.writeString(folder.resolve("updates.json"), json);
        return assertThrows(IllegalArgumentException.class, () -> Archive.read(folder))
                .getMessage();
    }

    @Test
    void template_withAPlaceThatNobodyFills_isRefused() {
        Archive empty = new Archive(List.of());
        assertEquals("No run of this has been kept yet.", PerformancePage.render("{{pair}}", empty));
        assertThrows(IllegalArgumentException.class, () -> PerformancePage.render("{{nonsense}}", empty));
    }
}
