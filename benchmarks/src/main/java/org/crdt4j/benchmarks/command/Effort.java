// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.util.function.Function;
import org.crdt4j.benchmarks.report.Cell;

/**
 * How long JMH measures one cell.
 *
 * @param forks the number of JVMs
 * @param warmUps the iterations that do not count
 * @param iterations the iterations that count
 * @param millis the length of an iteration
 * @param heapMiB the heap of each JVM
 */
public record Effort(int forks, int warmUps, int iterations, int millis, int heapMiB) {

    /** Only shows that a benchmark runs. */
    static final Effort SMOKE = new Effort(1, 0, 1, 5, 2_048);

    /** Returns the usual effort for a published figure: three JVMs with three iterations of a second. Plain Java warms up for 2 s. */
    public static Function<Cell, Effort> warmingUp(int seconds) {
        return cell -> new Effort(3, cell.contender().equals(Cell.FLOOR) ? 2 : seconds, 3, 1_000, 1_024);
    }
}
