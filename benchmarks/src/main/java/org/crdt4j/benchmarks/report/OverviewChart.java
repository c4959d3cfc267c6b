// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.List;
import org.crdt4j.benchmarks.report.PerformancePage.Cell;

/**
 * Draws the chart that opens the page on performance. Each bar begins at the time of crdt4j, and ends at that of plain Java or Pekko on a
 * logarithmic axis.
 */
final class OverviewChart {

    /** A row of a table on the page, named by the cell of Pekko. */
    private record Line(String label, Cell pekko) {
        Line(String label, String pekko) {
            this(label, Cell.parse(pekko));
        }

        Cell plain() {
            return pekko.of(Comparison.FLOOR);
        }
    }

    private static final List<Line> LINES = List.of(
            new Line("increment a counter", "COUNTER_INCREMENT PEKKO"),
            new Line("add to a set of 1,000", "SET_ADD PEKKO 1000"),
            new Line("put into a map of 1,000", "MAP_PUT PEKKO 1000"),
            new Line("merge unrelated sets of 1,000", "SET_JOIN_UNRELATED PEKKO 1000"),
            new Line("decode and merge a set of 1,000", "RECEIVED_SET PEKKO 1000"),
            new Line("operation-based increment", "OP_COUNTER_UPDATE PEKKO_OPERATIONS"));

    private static final int WIDTH = 688;
    private static final int TOP = 78;
    private static final int LINE = 62;
    private static final int BAR = 16;
    private static final int BOTTOM = 30;
    private static final int CENTRE = WIDTH / 2;
    private static final int LONGEST_BAR = 170;
    private static final int GAP = 7;
    private static final int PLAIN_COLOUR = 1;
    private static final int PEKKO_COLOUR = 8;

    private final Svg svg = new Svg(WIDTH, TOP + LINES.size() * LINE + BOTTOM);
    private final Results results;

    /* The powers of ten on each side of crdt4j. */
    private final int decades;

    private OverviewChart(Results results) {
        this.results = results;
        decades = (int) Math.ceil(cells().stream()
                .flatMap(cell -> cell.ratioIn(results).stream())
                .mapToDouble(ratio -> Math.abs(Math.log10(ratio)))
                .reduce(1, Math::max));
    }

    /** Returns the cells that have a bar. */
    static List<Cell> cells() {
        return LINES.stream()
                .flatMap(line -> List.of(line.plain(), line.pekko).stream())
                .toList();
    }

    static String svg(Results results) {
        return new OverviewChart(results).draw();
    }

    private String draw() {
        svg.write(12, 26, "title", "Plain Java and Pekko, compared with crdt4j");
        svg.write(
                12,
                44,
                "dim",
                "The time of one operation, on a logarithmic axis. Plain Java replicates nothing, and decodes with Kryo.");
        for (int index = 0; index < LINES.size(); index += 2) {
            svg.band(0, TOP + index * LINE, WIDTH, LINE);
        }
        int bottom = TOP + LINES.size() * LINE;
        for (int exponent = -decades; exponent <= decades; exponent++) {
            double x = x(Math.pow(10, exponent));
            svg.line("axis", x, bottom, x, bottom + 5);
            svg.write(x, bottom + 19, "dim middle", Rounded.of(Math.pow(10, Math.abs(exponent))) + "×");
        }
        svg.line("axis", CENTRE - LONGEST_BAR, bottom, CENTRE + LONGEST_BAR, bottom);
        for (int index = 0; index < LINES.size(); index++) {
            draw(LINES.get(index), TOP + index * LINE);
        }
        svg.stroke(0, 2, CENTRE, TOP, CENTRE, bottom);
        svg.write(CENTRE, TOP - 8, "head middle", "crdt4j");
        svg.write(CENTRE - 50, TOP - 8, "dim end", "← faster than crdt4j");
        svg.write(CENTRE + 50, TOP - 8, "dim", "slower than crdt4j →");
        return svg.end();
    }

    private void draw(Line line, double top) {
        String time = line.pekko
                .of(Comparison.OURS)
                .in(results)
                .map(ours -> Rounded.of(ours.value(), ours.unit()))
                .orElse(PerformancePage.NOT_MEASURED);
        svg.write(12, top + 17, "head", line.label);
        svg.write(CENTRE + GAP, top + 17, "", "crdt4j: " + time);
        line.plain().ratioIn(results).ifPresent(ratio -> bar("plain Java", PLAIN_COLOUR, ratio, top + 31));
        line.pekko.ratioIn(results).ifPresent(ratio -> bar("Pekko", PEKKO_COLOUR, ratio, top + 33 + BAR));
    }

    private void bar(String name, int colour, double ratio, double y) {
        svg.stroke(colour, BAR, CENTRE, y, x(ratio), y);
        if (ratio < 1) {
            svg.write(x(ratio) - GAP, y + 4, "end", name + ": " + Rounded.of(1 / ratio) + "× faster");
        } else {
            svg.write(x(ratio) + GAP, y + 4, "", name + ": " + Rounded.of(ratio) + "× slower");
        }
    }

    private double x(double ratio) {
        return CENTRE + LONGEST_BAR * Math.log10(ratio) / decades;
    }
}
