// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class AllocationLimitsTest {

    private static Results contains(String contender, int bytes) {
        return ReportTest.run("""
            [{"benchmark": "a.W14Service.contains", "vmName": "VM", "vmVersion": "25", "params": {"contender": "%s", "threads": "2"},
              "primaryMetric": {"scoreUnit": "ops/s", "rawData": [[1e8, 2e8, 5e7]]}, "secondaryMetrics": {"gc.alloc.rate.norm": {"score": %d}}}]
            """.formatted(contender, bytes)).results();
    }

    @Test
    void onlyOurFiguresAboveTheLimit_areNamed() {
        assertEquals(List.of(), AllocationLimits.exceededIn(contains("OURS", 8)));
        assertEquals(List.of(), AllocationLimits.exceededIn(contains("LAST_RELEASE", 24)));
        assertEquals(
                List.of("contains of a set allocates 24 bytes instead of at most 8"),
                AllocationLimits.exceededIn(contains("OURS", 24)));
    }

    @Test
    void rateOfAllThreads_isReadAsATime() {
        assertEquals(
                List.of(new Figure(Measure.SERVICE_CONTAINS, 2, "OURS", 10, 5, 20, Figure.Unit.NANOSECONDS, 8)),
                contains("OURS", 8).figures());
    }
}
