// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.options.TimeValue;

/** The files generated from the stored results. */
class DocsTest {

    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    @TempDir
    private Path folder;

    @Test
    void page_isWhatTheStoredResultSays() throws IOException {
        List<Path> stale = new Docs(REPOSITORY).stale();
        for (Path file : List.of(Docs.PAGE, Docs.CHART, Docs.FURTHER, Docs.EXTENSIONS, Docs.RECIPES)) {
            assertFalse(stale.contains(file), "run ./crdt bench --docs and commit " + file);
        }
    }

    @Test
    void chart_showsOnlyFiguresOfThePage() throws IOException {
        assertTrue(PerformancePage.library().cells().containsAll(OverviewChart.cells()));
    }

    @Test
    void readme_repeatsFiguresOfThePage() throws IOException {
        assertFalse(
                new Docs(REPOSITORY).stale().contains(Docs.README), "run ./crdt bench --docs and commit the README");
        assertTrue(PerformancePage.library()
                .cells()
                .containsAll(PerformancePage.readmeTable().cells()));
        assertTrue(PerformancePage.library()
                .cells()
                .containsAll(PerformancePage.readmeCosts().cells()));
    }

    @Test
    void publishedJmhFigures_haveThreeForks_andIterationsOfASecond() throws IOException {
        Results results = SuiteResult.read(REPOSITORY.resolve(Docs.RESULTS).resolve("page.json"))
                .results();
        List<JsonObject> timed = results.entries().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(entry -> entry.has("benchmark"))
                .toList();

        assertFalse(timed.isEmpty());
        for (JsonObject entry : timed) {
            JsonArray forks = entry.getAsJsonObject("primaryMetric").getAsJsonArray("rawData");
            assertTrue(forks.size() >= 3, entry::toString);
            assertTrue(isAtLeastASecond(entry.get("warmupTime")), entry::toString);
            assertTrue(isAtLeastASecond(entry.get("measurementTime")), entry::toString);
        }
    }

    private static boolean isAtLeastASecond(JsonElement time) {
        return TimeValue.fromString(time.getAsString()).convertTo(TimeUnit.MILLISECONDS) >= 1_000;
    }

    @Test
    void page_showsEachFigureOnce() throws IOException {
        List<PerformancePage.Cell> cells = PerformancePage.read().cells();
        assertEquals(cells.stream().distinct().toList(), cells);
    }

    @Test
    void docs_areWrittenOnce_andAChangeByHandIsSeen() throws IOException {
        Path results = Files.createDirectories(folder.resolve(Docs.RESULTS));
        Files.copy(REPOSITORY.resolve(Docs.RESULTS).resolve("page.json"), results.resolve("page.json"));
        Files.writeString(
                folder.resolve(Docs.README), "Before\n\n" + Docs.BEGIN + "\nold\n" + Docs.END + "\n\nAfter\n");
        Files.createDirectories(folder.resolve(Docs.RECIPES).getParent());
        Files.writeString(folder.resolve(Docs.RECIPES), Docs.BEGIN + Docs.END);
        Files.writeString(
                results.resolve("workloads.json"),
                SuiteResult.of(ReportTest.run(ReportTest.RAW)).json());
        assertTrue(new Docs(folder).write().containsAll(List.of(Docs.REPORTS.resolve("workloads.svg"), Docs.PAGE)));
        String page = Files.readString(folder.resolve(Docs.PAGE));
        assertFalse(page.contains("{{"), page);
        assertTrue(Files.readString(folder.resolve(Docs.README)).matches("(?s)Before\n\n<!--.* ns .*-->\n\nAfter\n"));
        assertEquals(List.of(), new Docs(folder).write());
        Files.writeString(folder.resolve(Docs.PAGE), page + "more");
        assertEquals(List.of(Docs.PAGE), new Docs(folder).stale());
    }

    @Test
    void cells_areRounded_andBoldWhereAnotherLibraryWins() {
        SuiteResult result = SuiteResult.of(ReportTest.run("""
                [{"measure": "cluster-p50", "size": 3, "contender": "OURS", "nanoseconds": 999999},
                 {"measure": "cluster-p50", "size": 3, "contender": "JGROUPS", "nanoseconds": 377000},
                 {"measure": "cluster-p50", "size": 3, "contender": "FLOOR", "nanoseconds": 68},
                 {"measure": "cluster-bytes", "size": 0, "contender": "OURS", "bytes": 86},
                 {"measure": "cluster-bytes", "size": 0, "contender": "JGROUPS", "bytes": 1234}]
                """));
        PerformancePage page = new PerformancePage(
                "{{CLUSTER_MEDIAN 3}}, {{CLUSTER_MEDIAN JGROUPS 3}},"
                        + " {{CLUSTER_MEDIAN FLOOR 3 /s}}, {{CLUSTER_BYTES}}, {{CLUSTER_BYTES JGROUPS}}, {{CLUSTER_IDLE}}; {{origin}}");
        assertEquals(
                "1 ms, **380 µs**, 15,000,000, 86 B, 1.2 kB, not measured;"
                        + " 2 shared cores & more; JDK 25.0.3; commit abc1234; 2026-01-02",
                page.render(result));
    }

    @Test
    void jmhCells_showOneNumber_andRatiosDivideByOurs() {
        SuiteResult result = timed("[[99, 100, 900], [104, 104, 104], [125, 125, 1]]", "[[1390], [1400], [1750]]");
        PerformancePage page = new PerformancePage(
                "{{ratio SET_JOIN PEKKO 10}}, {{SET_JOIN 10}}, {{SET_JOIN PEKKO 10}}, {{ratio SET_JOIN KOFRE 10}}");

        assertEquals("13×, 100 ns, 1.4 µs, not measured", page.render(result));
    }

    @Test
    void peer_isBoldOnlyIfAllItsForksAreFaster() {
        PerformancePage page = new PerformancePage("{{SET_JOIN PEKKO 10}}");

        assertEquals("40 ns", page.render(timed("[[48], [55], [56]]", "[[40], [40], [49]]")));
        assertEquals("**40 ns**", page.render(timed("[[48], [55], [56]]", "[[40], [40], [47]]")));
    }

    @Test
    void peerOfASingleRun_isBoldOnlyIfItsTimeWinsClearly_orItsSizeAtAll() {
        SuiteResult result = SuiteResult.of(ReportTest.run("""
                [{"measure": "cluster-p50", "size": 0, "contender": "OURS", "nanoseconds": 100},
                 {"measure": "cluster-p50", "size": 0, "contender": "JGROUPS", "nanoseconds": 81},
                 {"measure": "cluster-p50", "size": 0, "contender": "PEKKO", "nanoseconds": 79},
                 {"measure": "cluster-bytes", "size": 0, "contender": "OURS", "bytes": 86},
                 {"measure": "cluster-bytes", "size": 0, "contender": "JGROUPS", "bytes": 85}]
                """));
        PerformancePage page =
                new PerformancePage("{{CLUSTER_MEDIAN JGROUPS}}, {{CLUSTER_MEDIAN PEKKO}}, {{CLUSTER_BYTES JGROUPS}}");

        assertEquals("81 ns, **79 ns**, **85 B**", page.render(result));
    }

    @Test
    void storedResults_haveNoAllocationThatIncludesACopy() {
        String json = ReportTest.run(ReportTest.RAW).json();

        assertFalse(json.contains("1234.4"), json);
        assertTrue(json.contains("15.7"), json);
    }

    private static SuiteResult timed(String forksOfOurs, String forksOfPekko) {
        String entry = """
            {"benchmark": "a.W4SetJoin.join", "vmName": "VM", "vmVersion": "25", "params": {"contender": "%s", "size": "10"},
             "primaryMetric": {"scoreUnit": "ns/op", "rawData": %s}}
            """;
        return SuiteResult.of(ReportTest.run(
                "[" + entry.formatted("OURS", forksOfOurs) + "," + entry.formatted("PEKKO", forksOfPekko) + "]"));
    }

    @Test
    void sectionOrRowWithoutAnyFigure_staysAndSaysSo() {
        SuiteResult result = SuiteResult.of(ReportTest.run("""
            [{"measure": "cluster-bytes", "size": 0, "contender": "OURS", "bytes": 86}]
            """));
        PerformancePage page = new PerformancePage(
                "## A\n{{CLUSTER_IDLE}}\n## B\n| head |\n| {{CLUSTER_P99}} |\n| {{CLUSTER_BYTES}} |\n## C\n");

        assertEquals("## A\nnot measured\n## B\n| head |\n| not measured |\n| 86 B |\n## C\n", page.render(result));
    }

    @Test
    void origin_namesOnlyTheRunsOfThePagesOwnFigures() {
        Run later = ReportTest.run("""
            [{"measure": "cluster-bytes", "size": 0, "contender": "OURS", "bytes": 86}]
            """);
        SuiteResult result = SuiteResult.of(ReportTest.run(ReportTest.RAW))
                .updatedBy(at(later, "2026-01-05T00:00Z", "full", "nodes"));

        assertEquals(
                "86 B; 2 shared cores & more; JDK 25.0.3; commit abc1234; 2026-01-05",
                new PerformancePage("{{CLUSTER_BYTES}}; {{origin}}").render(result));
        assertEquals("not measured", new PerformancePage("{{origin}}").render(result));
    }

    @Test
    void origin_namesThePartsThatWereMeasuredAtAnotherCommit() {
        SuiteResult result = SuiteResult.of(part("bulk", "bulk-put", "aaa"))
                .updatedBy(part("sketch", "sketch-number", "bbb"))
                .updatedBy(part("start", "start-add", "bbb"))
                .updatedBy(part("records", "record-change", "ccc"));

        assertEquals(
                "1 ns 1 ns 1 ns 1 ns; a machine; JDK 25;"
                        + " commit bbb (exceptions by part: aaa for `bulk`; ccc for `records`); 2026-01-02",
                new PerformancePage("{{BULK_PUT}} {{SKETCH_NUMBER}} {{START_ADD}} {{RECORD_CHANGE}}; {{origin}}")
                        .render(result));
    }

    @Test
    void origin_namesThePartsThatWereMeasuredOnAnotherJdk() {
        SuiteResult result = SuiteResult.of(part("bulk", "bulk-put", "aaa", "2026-01-02", "17"))
                .updatedBy(part("sketch", "sketch-number", "aaa"))
                .updatedBy(part("start", "start-add", "aaa"));

        assertEquals(
                "1 ns 1 ns 1 ns; a machine; JDK 25 (exceptions by part: 17 for `bulk`); commit aaa; 2026-01-02",
                new PerformancePage("{{BULK_PUT}} {{SKETCH_NUMBER}} {{START_ADD}}; {{origin}}").render(result));
    }

    @Test
    void origin_namesTheFirstAndTheLastDay() {
        SuiteResult result = SuiteResult.of(part("bulk", "bulk-put", "aaa", "2026-01-03"))
                .updatedBy(part("sketch", "sketch-number", "aaa", "2026-01-05"))
                .updatedBy(part("start", "start-add", "aaa", "2026-01-02"));

        assertEquals(
                "1 ns 1 ns 1 ns; a machine; JDK 25; commit aaa; 2026-01-02 to 2026-01-05",
                new PerformancePage("{{BULK_PUT}} {{SKETCH_NUMBER}} {{START_ADD}}; {{origin}}").render(result));
    }

    private static Run part(String name, String measure, String commit) {
        return part(name, measure, commit, "2026-01-02");
    }

    private static Run part(String name, String measure, String commit, String day) {
        return part(name, measure, commit, day, "25");
    }

    private static Run part(String name, String measure, String commit, String day, String jdk) {
        Results results = ReportTest.run("""
                [{"measure": "%s", "size": 0, "contender": "OURS", "nanoseconds": 1}]
                """.formatted(measure)).results();
        return new Run(Section.Kind.PAGE, "full", Run.METHOD, name, commit, day, "a machine", jdk, List.of(), results);
    }

    @Test
    void ways_haveARowForEachTypeAndSize_andAreBoldWhereTheLastReleaseWins() {
        JsonArray entries = new JsonArray();
        for (int size : List.of(0, 1_000)) {
            Map<String, Integer> nanos = new LinkedHashMap<>();
            nanos.put(WayTables.floor("map"), 20);
            nanos.put(WayTables.ours("map", "handle"), 100 + size / 10);
            nanos.put(WayTables.released("map", "handle"), 150);
            nanos.forEach((cell, time) -> {
                entries.add(Results.time(Measure.WAY_TIME, size, cell, time));
                entries.add(Results.entry(Measure.WAY_GARBAGE, size, cell, size));
            });
        }
        SuiteResult result = SuiteResult.of(ReportTest.run(entries.toString()));
        PerformancePage page = new PerformancePage("{{ways time}}\n{{ways bytes}}\n{{ways release}}\n{{origin}}\n");

        assertEquals("""
            | | plain Java | handle |
            |---|--:|--:|
            | map | 20 ns | 100 ns |
            | map of 1,000 | 20 ns | 200 ns |
            | | plain Java | handle |
            |---|--:|--:|
            | map | 0 B | 0 B |
            | map of 1,000 | 1 kB | 1 kB |
            | | handle |
            |---|--:|
            | map | 1.5×, 1× |
            | map of 1,000 | **0.75×**, 1× |
            2 shared cores & more; JDK 25.0.3; commit abc1234; 2026-01-02
            """, page.render(result));
        assertEquals("not measured\n".repeat(4), page.render(SuiteResult.of(ReportTest.run(ReportTest.RAW))));
    }

    @Test
    void thisLibraryInKryo_isNotBold() {
        SuiteResult result = SuiteResult.of(ReportTest.run("""
                [{"measure": "cluster-bytes", "size": 0, "contender": "OURS", "bytes": 86},
                 {"measure": "cluster-bytes", "size": 0, "contender": "KRYO", "bytes": 50}]
                """));
        assertEquals("50 B", new PerformancePage("{{CLUSTER_BYTES KRYO}}").render(result));
    }

    @Test
    void archive_findsTheResultOfASuiteAndJdk_butNoSmokeRun() {
        Run run = ReportTest.run(ReportTest.RAW);
        SuiteResult measured = SuiteResult.of(run);
        Archive archive = new Archive(List.of(SuiteResult.of(at(run, "2026-01-05T00:00Z", "smoke", "")), measured));
        assertEquals(measured, archive.find(Section.Kind.WORKLOADS, "25").orElseThrow());
        assertTrue(archive.find(Section.Kind.WORKLOADS, "26").isEmpty());
        assertTrue(archive.find(Section.Kind.PAGE, "25").isEmpty());
    }

    @Test
    void runOfSingleWorkloads_replacesTheirRows_andACompleteRunAll() throws IOException {
        Run whole = ReportTest.run(ReportTest.RAW);
        Run faster = ReportTest.run("""
                [{"benchmark": "a.W4SetJoin.join", "vmName": "VM", "vmVersion": "25",
                  "params": {"contender": "OURS", "size": "100000"}, "primaryMetric": {"scoreUnit": "ns/op", "rawData": [[777.0]]}}]
                """);
        Path file = folder.resolve("workloads.json");
        Files.writeString(
                file,
                SuiteResult.of(whole)
                        .updatedBy(at(faster, "2026-01-03T00:00Z", "quick", "w4"))
                        .updatedBy(at(faster, "2026-01-04T00:00Z", "quick", "w4"))
                        .json());

        String page = String.valueOf(RunPages.files(SuiteResult.read(file)).get("workloads.md"));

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
                run.kind(),
                mode,
                run.method(),
                only,
                run.commit(),
                finished,
                run.machine(),
                run.jdk(),
                List.of(),
                run.results());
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
        assertThrows(IllegalArgumentException.class, new PerformancePage("{{NONSENSE}}")::cells);
        assertThrows(IllegalArgumentException.class, new PerformancePage("{{MAP_PUT of all}}")::cells);
    }
}
