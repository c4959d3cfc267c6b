// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;

/** The rows of the README, and the sentences that are computed from them. */
public final class Headline {

    private static final String PEKKO = "PEKKO";
    private static final List<Cell> CELLS = readCells();

    private Headline() {}

    private static List<Cell> readCells() {
        try {
            return PerformancePage.readmeTable().cells();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the cells of the README} */
    public static List<Cell> cells() {
        return CELLS;
    }

    /** {@return whether the README shows a measure} */
    public static boolean has(Measure measure) {
        return CELLS.stream().anyMatch(cell -> cell.measure() == measure);
    }

    /** Returns the sentence on how crdt4j compares with Pekko and plain Java. Its ranges cover all runs that have every row. */
    static String sentence(List<Results> runs) {
        return comparison(runs, Rounded::about)
                .map(words ->
                        "When it changes a state-based counter, set or map, " + words + ", which replicates nothing.")
                .orElse("The comparison with Pekko and plain Java is not measured.");
    }

    private static Optional<String> comparison(List<Results> runs, BiFunction<Double, Double, String> range) {
        DoubleSummaryStatistics pekko = new DoubleSummaryStatistics();
        DoubleSummaryStatistics plain = new DoubleSummaryStatistics();
        for (Results run : runs) {
            Optional<List<Double>> ofPekko = all(cellsOf(PEKKO), cell -> cell.ratioIn(run));
            Optional<List<Double>> ofPlain = all(cellsOf(Comparison.FLOOR), cell -> cell.ratioIn(run));
            if (ofPekko.isPresent() && ofPlain.isPresent()) {
                ofPekko.get().forEach(pekko::accept);
                ofPlain.get().forEach(ratio -> plain.accept(1 / ratio));
            }
        }
        if (pekko.getCount() == 0) {
            return Optional.empty();
        }
        return Optional.of("crdt4j is " + range.apply(pekko.getMin(), pekko.getMax())
                + " times as fast as Pekko Distributed Data, and takes " + range.apply(plain.getMin(), plain.getMax())
                + " times as long as plain Java");
    }

    /** Returns the sentences on how well two runs agree. The runs are compared only if they have measured the same code in the same place. */
    static String agreement(SuiteResult result, Optional<SuiteResult> repeat) {
        return repeat.filter(second -> originOf(second).equals(originOf(result)))
                .flatMap(second -> agreement(result.results(), second.results()))
                .orElse("No second run is stored that would show how well these figures repeat;"
                        + " in general, ratios carry over to other machines while times do not.");
    }

    private static Optional<String> agreement(Results first, Results second) {
        Optional<List<Double>> times = all(
                CELLS.stream(),
                cell -> difference(
                        cell.in(first).map(Figure::value), cell.in(second).map(Figure::value)));
        Optional<String> comparison = comparison(List.of(second), Headline::range);
        if (times.isEmpty() || comparison.isEmpty()) {
            return Optional.empty();
        }
        List<Double> ascending = times.get();
        return Optional.of("In two whole runs of the README's three rows, half of the cells agree within "
                + percent(ascending.get((ascending.size() - 1) / 2)) + ", and all within "
                + percent(ascending.get(ascending.size() - 1)) + ". The tables show the first run. In the second, "
                + comparison.get() + ". Ratios carry over roughly to other machines, while times do not.");
    }

    private static List<List<String>> originOf(SuiteResult result) {
        return result.runs().stream()
                .filter(run -> run.results().measures().stream().anyMatch(Headline::has))
                .map(run -> List.of(run.commit(), run.machine(), run.jdk()))
                .distinct()
                .toList();
    }

    private static Stream<Cell> cellsOf(String contender) {
        return CELLS.stream().filter(cell -> cell.contender().equals(contender));
    }

    /* Returns the values in ascending order, or nothing if a cell lacks its value. */
    private static Optional<List<Double>> all(Stream<Cell> cells, Function<Cell, Optional<Double>> value) {
        List<Optional<Double>> values = cells.map(value).toList();
        return values.stream().allMatch(Optional::isPresent)
                ? Optional.of(values.stream().flatMap(Optional::stream).sorted().toList())
                : Optional.empty();
    }

    /* Returns by how many percent the larger value exceeds the smaller one. */
    private static Optional<Double> difference(Optional<Double> first, Optional<Double> second) {
        return first.flatMap(one -> second.map(other -> 100 * Math.abs(one - other) / Math.min(one, other)));
    }

    private static String percent(double difference) {
        return Math.max(1, (long) Math.ceil(difference)) + " %";
    }

    private static String range(double from, double to) {
        String least = Rounded.of(from);
        String most = Rounded.of(to);
        return least.equals(most) ? least : least + " to " + most;
    }
}
