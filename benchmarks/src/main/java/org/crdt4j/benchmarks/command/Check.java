// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;

/**
 * Finds regressions. It compares our time, divided by that of plain Java, with the same ratio in a stored run, since the times themselves
 * depend on the machine. Allocated bytes hardly depend on it, so they have fixed limits.
 */
final class Check {

    static final String NAME = "check";

    private static final double BOUND = 1.6;

    private static final List<Cell> TIMES = Stream.of(
                    "W1CounterIncrement.increment",
                    "W2CounterJoin.join 3",
                    "W2CounterJoin.join 64",
                    "W2CounterJoin.join 1024",
                    "W3SetAdd.build 1000",
                    "W3SetAdd.addAtSize 1000",
                    "W4SetJoin.join 1000",
                    "W5SetDelta.apply 1000",
                    "W6Map.build 1000",
                    "W6Map.putAtSize 1000",
                    "W6Map.join 1000",
                    "W6Map.apply 1000",
                    "W7Wire.encode 10000",
                    "W7Wire.decode 10000",
                    "W7Delta.encodeAdd",
                    "W7Delta.decodeAdd",
                    "W7Delta.encodeIncrement",
                    "W7Delta.decodeIncrement",
                    "W7Delta.encodePut",
                    "W7Delta.decodePut")
            .map(Cell::parse)
            .toList();

    private static final Map<String, Integer> ALLOCATION_LIMITS = new TreeMap<>(Map.of(
            "W14Service.get 1", 24,
            "W14Service.contains 1", 8,
            "W14Service.record 1", 8,
            "W14Service.put 1", 1_080,
            "W14Service.increment 1", 940,
            "W14Service.transaction 1", 7_300));

    private Check() {}

    /** Returns the part that a check measures, and whose stored run it compares with. */
    static Part part() {
        List<Cell> cells = Stream.concat(
                        TIMES.stream().flatMap(cell -> Stream.of(cell, cell.of(Cell.FLOOR))),
                        ALLOCATION_LIMITS.keySet().stream()
                                .map(Cell::parse)
                                .flatMap(cell -> Stream.of(cell, cell.allocation())))
                .toList();
        Function<Cell, Effort> effort = cell -> TIMES.contains(cell.of(Cell.OURS))
                ? new Effort(2, 2, 4, 300, 1_024)
                : new Effort(1, 6, 1, 1_000, 1_024);
        return new Part(NAME, 5, cells, effort, List.of(), List.of());
    }

    /** Prints each comparison, and returns whether all are within their bounds. */
    static boolean passes(Results before, Results now, PrintStream out) {
        boolean passes = true;
        for (Cell cell : TIMES) {
            Ratio old = Ratio.of(cell, before);
            Ratio present = Ratio.of(cell, now);
            // If the best ratio now is below the worst one before, the difference is noise.
            boolean isSlower = present.median > BOUND * old.median && present.best > old.worst;
            out.printf(
                    Locale.ROOT,
                    "%-6s %s: %.2f times plain Java, %.2f before%n",
                    isSlower ? "SLOWER" : "ok",
                    cell,
                    present.median,
                    old.median);
            passes &= !isSlower;
        }
        for (Map.Entry<String, Integer> limit : ALLOCATION_LIMITS.entrySet()) {
            Cell cell = Cell.parse(limit.getKey());
            double bytes = now.find(cell.allocation()).orElseThrow().value();
            boolean isLarger = bytes > limit.getValue();
            out.printf(
                    Locale.ROOT,
                    "%-6s %s: allocates %.0f B, and the limit is %d B%n",
                    isLarger ? "LARGER" : "ok",
                    cell,
                    bytes,
                    limit.getValue());
            passes &= !isLarger;
        }
        return passes;
    }

    private record Ratio(double median, double best, double worst) {

        static Ratio of(Cell cell, Results results) {
            Figure ours = results.find(cell).orElseThrow();
            Figure floor = results.find(cell.of(Cell.FLOOR)).orElseThrow();
            return new Ratio(ours.value() / floor.value(), ours.low() / floor.high(), ours.high() / floor.low());
        }
    }
}
