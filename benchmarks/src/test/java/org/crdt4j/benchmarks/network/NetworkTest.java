// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.command.LibrarySuite;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every contender can do the work, and latencies start when an update was due. */
@Tag("long")
class NetworkTest {

    @Test
    void pairs_fillTheirCellsOfThePage() throws IOException {
        List<Cell> cells = LibrarySuite.create().part("gossip").orElseThrow().cells().stream()
                .filter(cell -> cell.measure().startsWith("pair-"))
                .toList();
        assertEquals(8, cells.size());
        assertEquals(List.of(), new Results(PairProbe.measure(300, 50)).missing(cells));
    }

    @Test
    void updateThatHadToWait_hasWaited() {
        Histogram times = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
        Arrivals arrivals = new Arrivals();
        arrivals.heard(5);
        long now = System.nanoTime();
        long second = TimeUnit.SECONDS.toNanos(1);
        arrivals.time(6, new long[] {now - 3 * second, now - 2 * second, now - second}, times);
        arrivals.heard(8);
        assertEquals(3, times.getTotalCount(), "one message may carry several");
        assertTrue(times.getMinValue() >= second * 99 / 100, () -> "" + times.getMinValue());
        assertTrue(times.getMaxValue() >= 3 * second * 99 / 100, () -> "" + times.getMaxValue());
    }
}
