// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.benchmarks.report.Measure;

/**
 * One benchmark with one value for each of its parameters. JMH starts a JVM for each step.
 *
 * @param measure the benchmark
 * @param parameters its parameters
 * @param effort the extent of the measurement
 */
record Step(Measure measure, Map<String, String> parameters, Effort effort) {

    /** The number of elements that a slow machine prepares per second, roughly. */
    private static final double PREPARED = 250_000;

    Step withWarmupTimes(int factor) {
        return new Step(measure, parameters, effort.withWarmupTimes(factor));
    }

    /** Returns the description for the progress output. */
    String label() {
        return measure.workload() + " " + measure.title() + " " + String.join(", ", new TreeMap<>(parameters).values());
    }

    /** Returns a regular expression that matches only this benchmark. */
    String pattern() {
        return "[.]" + measure.key().replace(".", "[.]") + "$";
    }

    /** Returns the estimated time. */
    double seconds() {
        double size = Double.parseDouble(parameters.getOrDefault("size", "0"));
        return effort.seconds() + Math.max(1, effort.forks()) * size / PREPARED;
    }
}
