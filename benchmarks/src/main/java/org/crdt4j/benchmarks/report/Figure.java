// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

/**
 * One measured value.
 *
 * @param cell what was measured
 * @param unit the unit of the values
 * @param value the figure; for JMH, the median of the iterations of all forks
 * @param low the smallest iteration
 * @param high the largest iteration
 */
public record Figure(Cell cell, Unit unit, double value, double low, double high) {

    /** The units of values. */
    public enum Unit {
        NANOSECONDS,
        BYTES,
        COUNT
    }

    Figure(Cell cell, Unit unit, double value) {
        this(cell, unit, value, value, value);
    }

    /** Returns the value with two digits and its unit. */
    public String text() {
        return Rounded.of(value, unit);
    }
}
