// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Section;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each probe gives all figures that the page shows. The probes themselves check the results of their jobs. */
@Tag("long")
final class EverydayProbesTest {

    @BeforeAll
    static void letJolReadRecords() {
        System.setProperty("jol.magicFieldOffset", "true");
    }

    private static Results assertFills(Section section, JsonArray entries) throws IOException {
        Results results = new Results(entries);
        List<Cell> cells = PerformancePage.read().cells().stream()
                .filter(cell -> cell.measure().section() == section)
                .toList();
        assertFalse(cells.isEmpty());
        assertEquals(
                List.of(),
                cells.stream().filter(cell -> cell.in(results).isEmpty()).toList());
        return results;
    }

    private static double figure(Results results, Measure measure, String contender) {
        return new Cell(measure, contender, 0, false).in(results).orElseThrow().value();
    }

    @Test
    void bulkWrites() throws IOException {
        assertFills(Section.BULK, BulkProbe.measure(60_000, Duration.ZERO));
    }

    @Test
    void sketches() throws IOException {
        assertFills(Section.SKETCH, SketchProbe.measure(10_000, Duration.ZERO));
    }

    @Test
    void smallObjects_doNotIncludeWhatTheyShare() throws IOException {
        Results few = assertFills(Section.SMALL_OBJECTS, SmallObjectsProbe.measure(2));
        Results many = new Results(SmallObjectsProbe.measure(20));
        assertEquals(
                figure(few, Measure.PLAIN_COUNTER_HEAP, "PEKKO"), figure(many, Measure.PLAIN_COUNTER_HEAP, "PEKKO"));
        assertEquals(figure(few, Measure.PLAIN_SET_HEAP, "FLOOR"), figure(many, Measure.PLAIN_SET_HEAP, "FLOOR"));
    }

    @Test
    void documents_takeFarMoreHeapThanTheValuesOfAMap_asTheGuideSays() throws IOException {
        Results results = assertFills(Section.RECORDS, RecordsProbe.measure(300, Duration.ZERO));
        assertTrue(figure(results, Measure.RECORD_HEAP, "DOCUMENT") > 5 * figure(results, Measure.RECORD_HEAP, "OURS"));
    }

    @Test
    void coldStarts_runTheCommandsOfThePage() throws IOException, InterruptedException {
        assertFills(Section.START, StartProbe.measure(1));
        List<String> page = Files.readAllLines(Path.of("figures.md"));
        for (String option : List.of(StartProbe.WRITE_ARCHIVE, StartProbe.USE_ARCHIVE)) {
            assertTrue(page.contains("java " + option + " -jar app.jar"), option);
        }
    }
}
