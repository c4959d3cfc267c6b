// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The results of a measurement that is repeated. */
final class Samples {

    private final List<Double> values = new ArrayList<>();

    void add(double value) {
        values.add(value);
    }

    void clear() {
        values.clear();
    }

    double percentile(int percent) {
        List<Double> sorted = values.stream().sorted().toList();
        return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
    }

    double median() {
        return percentile(50);
    }

    /** The median, the least and the greatest, each in a format of {@link String#format}. */
    String range(String format) {
        return String.format(
                Locale.ROOT, format + " (" + format + " to " + format + ")", median(), percentile(0), percentile(100));
    }

    static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
