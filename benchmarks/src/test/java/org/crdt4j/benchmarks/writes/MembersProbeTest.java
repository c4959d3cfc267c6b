// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Section;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The probe itself waits until the second member has what was written. */
@Tag("long")
final class MembersProbeTest {

    @ParameterizedTest
    @EnumSource
    void members_deliverTheirWrites_andFillTheirColumnOfThePage(MembersProbe.Contender contender) throws IOException {
        Results results = new Results(MembersProbe.measure(contender, new MembersProbe.Extent(1, 1, 10, 10)));
        List<PerformancePage.Cell> cells = PerformancePage.read().cells().stream()
                .filter(cell -> cell.measure().section() == Section.MEMBERS
                        && cell.contender().equals(contender.name()))
                .toList();
        assertEquals(cells.size(), results.figures().size());
        cells.forEach(cell -> assertTrue(cell.in(results).isPresent(), cell::toString));
    }
}
