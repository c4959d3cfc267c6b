// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Section;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The probe itself compares the far map with what was written. */
@Tag("long")
final class WritesProbeTest {

    @Test
    void everyPair_deliversItsWrites_andFillsItsCellOfThePage() throws IOException {
        Results results = new Results(WritesProbe.measure(new WritesProbe.Extent(0, 1, Duration.ofMillis(20), 0)));
        List<PerformancePage.Cell> cells = PerformancePage.read().cells().stream()
                .filter(cell -> cell.measure().section() == Section.WRITES)
                .toList();
        assertEquals(cells.size(), results.figures().size());
        cells.forEach(cell -> assertTrue(cell.in(results).isPresent(), cell::toString));
    }
}
