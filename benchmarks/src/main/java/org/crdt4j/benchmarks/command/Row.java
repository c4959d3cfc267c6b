// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.List;

/**
 * Steps whose figures are compared with each other. Their forks run in rotation, so that a change in the speed of the machine affects all
 * of them.
 *
 * @param steps the steps, such as one benchmark for each library
 */
record Row(List<Step> steps) {

    /** Runs one more fork of a step, and adds its result or its failure. */
    @FunctionalInterface
    interface Launcher {
        void fork(Forks forks) throws BenchException;
    }

    static List<Step> stepsOf(List<Row> rows) {
        return rows.stream().flatMap(row -> row.steps.stream()).toList();
    }

    Row withWarmupTimes(int factor) {
        return new Row(steps.stream().map(step -> step.withWarmupTimes(factor)).toList());
    }

    /** Runs the first fork of each step, then the second of each, and so on. A step that has failed gets no further fork. */
    List<Forks> measure(Launcher launcher) throws BenchException {
        List<Forks> all = steps.stream().map(Forks::new).toList();
        while (all.stream().anyMatch(Forks::needsAnother)) {
            for (Forks forks : all) {
                if (forks.needsAnother()) {
                    launcher.fork(forks);
                }
            }
        }
        return all;
    }
}
