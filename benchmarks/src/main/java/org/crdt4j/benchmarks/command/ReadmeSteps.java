// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.PerformancePage;

/** The steps for the table of the README. They are those of the page, with the longer warm-ups that so few cells allow. */
final class ReadmeSteps {

    private ReadmeSteps() {}

    static List<Step> of(PerformancePage table, boolean isSmoke) {
        return Stream.concat(
                        PagePart.LIBRARIES.steps(table, isSmoke).stream().map(step -> step.withWarmupTimes(8)),
                        PagePart.SERVICE.steps(table, isSmoke).stream().map(step -> step.withWarmupTimes(2)))
                .toList();
    }
}
