// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.crdt4j.benchmarks.report.Comparison.Row;

/**
 * Formats a comparison as tables: ours and the floor, the peers relative to ours, all figures, allocation, and the rows in which ours is
 * behind.
 */
final class Table {

    private final Comparison comparison;

    Table(Comparison comparison) {
        this.comparison = comparison;
    }

    /** Ours, the floor, the target, and the best peer. */
    Grid summary() {
        Grid grid = new Grid(
                2, List.of("", "work", "N", "ours", "floor", "ours / floor", "target", "best peer", "peer / ours"));
        for (Row row : comparison.rows()) {
            List<String> cells = besideFloor(row);
            Optional<String> best = bestPeer(row);
            cells.add(best.map(Contenders::name).orElse(""));
            cells.add(best.map(peer -> lead(row, peer)).orElse(""));
            grid.add(cells);
        }
        return grid;
    }

    /** Ours, the floor and the target, for a suite without peers. */
    Grid targets() {
        Grid grid = new Grid(2, List.of("", "work", "N", "ours", "floor", "ours / floor", "target"));
        comparison.rows().forEach(row -> grid.add(besideFloor(row)));
        return grid;
    }

    private static List<String> besideFloor(Row row) {
        List<String> cells = start(row);
        cells.add(row.figure(Comparison.OURS).map(Quantity::of).orElse(""));
        cells.add(row.figure(Comparison.FLOOR).map(Quantity::of).orElse(""));
        cells.add(ratio(row.ratio(Comparison.OURS, Comparison.FLOOR)));
        cells.add(target(row));
        return cells;
    }

    /** The ratio of each peer to ours; in bold if it is below 1. */
    Grid peers() {
        List<String> header = new ArrayList<>(List.of("", "work", "N"));
        comparison.peers().forEach(peer -> header.add(Contenders.name(peer)));
        Grid grid = new Grid(2, header);
        for (Row row : comparison.rows()) {
            if (bestPeer(row).isPresent()) {
                List<String> cells = start(row);
                comparison.peers().forEach(peer -> cells.add(lead(row, peer)));
                grid.add(cells);
            }
        }
        return grid;
    }

    /** Every figure with its spread. */
    Grid figures() {
        List<String> header = new ArrayList<>(List.of("", "work", "N"));
        comparison.contenders().forEach(contender -> header.add(Contenders.name(contender)));
        Grid grid = new Grid(2, header);
        for (Row row : comparison.rows()) {
            List<String> cells = start(row);
            comparison
                    .contenders()
                    .forEach(contender ->
                            cells.add(row.figure(contender).map(Quantity::of).orElse("")));
            grid.add(cells);
        }
        return grid;
    }

    /** Bytes allocated per operation, if known. */
    Grid allocation() {
        List<String> header = new ArrayList<>(List.of("", "work", "N"));
        comparison.contenders().forEach(contender -> header.add(Contenders.name(contender)));
        Grid grid = new Grid(2, header);
        for (Row row : comparison.rows()) {
            if (row.figures().values().stream().allMatch(figure -> Double.isNaN(figure.allocated()))) {
                continue;
            }
            List<String> cells = start(row);
            comparison
                    .contenders()
                    .forEach(contender -> cells.add(row.figure(contender)
                            .filter(figure -> !Double.isNaN(figure.allocated()))
                            .map(figure -> Quantity.count(Math.round(figure.allocated())))
                            .orElse("")));
            grid.add(cells);
        }
        return grid;
    }

    /** Returns one line for each row in which ours misses its target or takes more than a peer. */
    List<String> behind() {
        List<String> lines = new ArrayList<>();
        for (Row row : comparison.rows()) {
            List<String> complaints = new ArrayList<>();
            if (row.measure().target(row.size()).missed(row).orElse(false)) {
                complaints.add(missed(row));
            }
            comparison.peers().stream()
                    .filter(peer -> row.ratio(Comparison.OURS, peer).orElse(0.0) > 1)
                    .sorted(Comparator.comparing(
                            peer -> row.ratio(peer, Comparison.OURS).orElseThrow()))
                    .forEach(peer -> complaints.add(Quantity.ratio(
                                    row.ratio(Comparison.OURS, peer).orElseThrow()) + " of " + Contenders.name(peer)));
            if (!complaints.isEmpty()) {
                lines.add(row.label() + ": " + String.join("; ", complaints));
            }
        }
        return lines;
    }

    private static String missed(Row row) {
        Target target = row.measure().target(row.size());
        Figure ours = row.figure(Comparison.OURS).orElseThrow();
        String reached = target.kind() == Target.Kind.TIMES_FLOOR
                ? ratio(row.ratio(Comparison.OURS, Comparison.FLOOR)) + " of the floor"
                : Quantity.of(ours.value(), ours.unit());
        return "target missed, " + reached + " instead of at most " + target.text(ours.unit());
    }

    private Optional<String> bestPeer(Row row) {
        return comparison.peers().stream()
                .filter(peer -> row.ratio(peer, Comparison.OURS).isPresent())
                .min(Comparator.comparing(
                        peer -> row.ratio(peer, Comparison.OURS).orElseThrow()));
    }

    private static String lead(Row row, String peer) {
        return row.ratio(peer, Comparison.OURS)
                .map(ratio -> ratio < 1 ? "**" + Quantity.ratio(ratio) + "**" : Quantity.ratio(ratio))
                .orElse("");
    }

    private static String target(Row row) {
        Target target = row.measure().target(row.size());
        Optional<Figure> ours = row.figure(Comparison.OURS);
        if (ours.isEmpty() || target.kind() == Target.Kind.NONE) {
            return "";
        }
        String text = target.text(ours.get().unit());
        return target.missed(row)
                .map(missed -> missed ? "**" + text + " missed**" : text + " reached")
                .orElse(text);
    }

    static List<String> start(Row row) {
        return new ArrayList<>(List.of(
                row.measure().workload(), row.measure().title(), row.size() == 0 ? "" : Quantity.count(row.size())));
    }

    static String ratio(Optional<Double> ratio) {
        return ratio.map(Quantity::ratio).orElse("");
    }
}
