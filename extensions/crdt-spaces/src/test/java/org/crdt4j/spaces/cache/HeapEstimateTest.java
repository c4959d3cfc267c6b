// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The thread that makes a snapshot and the thread that checks an upload can measure a space at the same time. */
final class HeapEstimateTest {

    private final HeapEstimate estimate = new HeapEstimate();

    @Test
    void aSlowMeasurementDoesNotReplaceALaterOne() {
        estimate.add(600_000);
        long slow = estimate.totalGrowth();
        estimate.add(100);
        estimate.measured(80_000, estimate.totalGrowth());

        estimate.measured(640_000, slow);

        assertEquals(80_000, estimate.dataBytes());
    }

    @Test
    void aChangeAfterTwoOverlappingMeasurementsStillCounts() {
        estimate.add(600_000);
        long before = estimate.totalGrowth();
        estimate.measured(640_000, before);
        estimate.add(100);
        long ofChange = estimate.growth();

        estimate.measured(640_000, before);

        assertEquals(ofChange, estimate.growth());
        assertEquals(640_000 + ofChange, estimate.dataBytes());
    }
}
