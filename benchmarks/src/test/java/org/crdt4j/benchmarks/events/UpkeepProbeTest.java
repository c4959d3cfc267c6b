// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Test;

/** The probe itself checks that the upkeep drops no driver, and that the page has the newest post. */
final class UpkeepProbeTest {

    @Test
    void upkeepAndFirstPages_areMeasuredBesidePlainJava() {
        assertEquals(
                List.of("FLEET_UPKEEP 50", "FEED_FIRST_PAGE 30", "FEED_FIRST_PAGE 300"),
                new Results(UpkeepProbe.measure(50, 300))
                        .figures().stream()
                                .filter(figure -> figure.contender().equals("FLOOR"))
                                .map(figure -> figure.measure() + " " + figure.size())
                                .toList());
    }
}
