// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tables for nodes on real sockets. */
final class NetworkTables {

    private static final Map<String, String> PAIRS = new LinkedHashMap<>();

    static {
        PAIRS.put("PLAIN", "plain");
        PAIRS.put("SECRET", "shared secret");
        PAIRS.put("TLS", "TLS 1.3");
        PAIRS.put(Comparison.FLOOR, "bare socket (floor)");
    }

    private NetworkTables() {}

    /** W11: one row per protection, and the floor. */
    static Grid pair(Results results) {
        List<Measure> columns = List.of(
                Measure.PAIR_RATE, Measure.PAIR_MEDIAN, Measure.PAIR_P99, Measure.PAIR_P999, Measure.PAIR_BYTES);
        Grid grid = new Grid(1, List.of("", "updates a second", "latency, median", "p99", "p99.9", "bytes an update"));
        Comparison comparison = new Comparison(results.figures(Section.PAIR));
        PAIRS.forEach((contender, name) -> {
            List<String> cells = new ArrayList<>(List.of(name));
            columns.forEach(column -> cells.add(cell(comparison, column, 0, contender)));
            if (cells.stream().skip(1).anyMatch(cell -> !cell.isEmpty())) {
                grid.add(cells);
            }
        });
        return grid;
    }

    /** One row per number of nodes and library. */
    static Grid cluster(Results results) {
        List<Measure> columns =
                List.of(Measure.CLUSTER_IDLE, Measure.CLUSTER_MEDIAN, Measure.CLUSTER_P99, Measure.CLUSTER_BYTES);
        Grid grid = new Grid(
                1,
                List.of(
                        "",
                        "nodes",
                        "idle, a node and second",
                        "one change to all, median",
                        "p99",
                        "on the wire, a change and receiver"));
        List<Figure> figures = results.figures(Section.CLUSTER);
        Comparison comparison = new Comparison(figures);
        for (String contender : comparison.contenders()) {
            figures.stream().map(Figure::size).distinct().sorted().forEach(nodes -> {
                List<String> cells = new ArrayList<>(List.of(Contenders.name(contender), Quantity.count(nodes)));
                columns.forEach(column -> cells.add(cell(comparison, column, nodes, contender)));
                grid.add(cells);
            });
        }
        return grid;
    }

    /** One row per library, and the floor. */
    static Grid confirmed(Results results) {
        Grid grid = new Grid(1, List.of("", "one write, median", "writes a second, 32 threads"));
        Comparison comparison = new Comparison(results.figures(Section.CONFIRMED));
        for (String contender : comparison.contenders()) {
            grid.add(List.of(
                    Contenders.name(contender),
                    cell(comparison, Measure.CONFIRMED_MEDIAN, 0, contender),
                    cell(comparison, Measure.CONFIRMED_RATE, 0, contender)));
        }
        return grid;
    }

    private static String cell(Comparison comparison, Measure measure, int size, String contender) {
        return comparison.rows().stream()
                .filter(row -> row.measure() == measure && row.size() == size)
                .findFirst()
                .flatMap(row -> row.figure(contender))
                .map(Quantity::of)
                .orElse("");
    }
}
