// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;
import org.crdt4j.benchmarks.report.Section;
import org.crdt4j.benchmarks.service.Provider;

/** Determines the effort for each published figure. All have three forks and iterations of a second, and differ in their warm-up. */
final class PageEfforts {

    private static final int FORKS = 3;
    private static final int ITERATIONS = 3;
    private static final int MILLIS = 1_000;
    private static final int GIB = 1_024;
    private static final int LARGE = 100_000;

    private PageEfforts() {}

    static Effort of(Cell cell) {
        return new Effort(FORKS, warmupSeconds(cell), ITERATIONS, MILLIS, cell.size() > LARGE ? 5 * GIB : GIB);
    }

    /* With two cores, the JVM needs at least three seconds to compile the path of an update through a replica. */
    private static int warmupSeconds(Cell cell) {
        Measure measure = cell.measure();
        Section section = measure.section();
        boolean isPlain = cell.contender().equals("FLOOR");
        return switch (section) {
            case SERVICE -> ServiceSteps.warmupSeconds(measure, Provider.valueOf(cell.contender()), cell.size());
            case PLAIN, RECEIVED -> measure == Measure.RECEIVED_TEXT ? 8 : 4;
            case WORKLOADS, CACHE -> isPlain ? 2 : 3;
            case OPERATIONS -> isPlain ? 2 : 4;
            // The setup of 100,000 entries warms the code up too, so that a short warm-up would favour that size.
            case EVENTS -> 15;
            default -> isPlain ? 2 : 6;
        };
    }
}
