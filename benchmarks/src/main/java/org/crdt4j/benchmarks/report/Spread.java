// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

/**
 * The range of the forks of one JMH figure. Each fork counts with the median of its iterations.
 *
 * @param fastest the nanoseconds of the fastest fork
 * @param slowest the nanoseconds of the slowest fork
 */
record Spread(double fastest, double slowest) {

    /** Returns whether every fork of this figure was faster than every fork of another. */
    boolean isBelow(Spread other) {
        return slowest < other.fastest;
    }
}
