// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.crdt4j.benchmarks.command.LibrarySuite;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The probe itself compares the far map with what was written. */
@Tag("long")
final class WritesProbeTest {

    @Test
    void everyPair_deliversItsWrites_andFillsItsCellOfThePage() throws IOException {
        Results results = new Results(WritesProbe.measure(new WritesProbe.Extent(0, 1, Duration.ofMillis(20), 0)));
        List<Cell> cells = LibrarySuite.create().part("gossip").orElseThrow().cells().stream()
                .filter(cell -> cell.measure().startsWith("write-"))
                .toList();
        assertFalse(cells.isEmpty());
        assertEquals(List.of(), results.missing(cells));
    }
}
