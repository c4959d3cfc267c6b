// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The probes themselves check the results of their jobs. */
@Tag("long")
final class EverydayProbesTest {

    @BeforeAll
    static void letJolReadRecords() {
        System.setProperty("jol.magicFieldOffset", "true");
    }

    private static double figure(Results results, String measure, String contender) {
        return results.find(new Cell(measure, contender, 0)).orElseThrow().value();
    }

    @Test
    void smallObjects_doNotIncludeWhatTheyShare() {
        Results few = new Results(SmallObjectsProbe.measure(2));
        Results many = new Results(SmallObjectsProbe.measure(20));
        assertEquals(figure(few, "plain-counter-heap", "PEKKO"), figure(many, "plain-counter-heap", "PEKKO"));
        assertEquals(figure(few, "plain-set-heap", "FLOOR"), figure(many, "plain-set-heap", "FLOOR"));
    }

    @Test
    void documents_takeFarMoreHeapThanTheValuesOfAMap_asTheGuideSays() {
        Results results = new Results(RecordsProbe.measure(300, Duration.ZERO));
        assertTrue(figure(results, "record-heap", "DOCUMENT") > 5 * figure(results, "record-heap", "OURS"));
    }
}
