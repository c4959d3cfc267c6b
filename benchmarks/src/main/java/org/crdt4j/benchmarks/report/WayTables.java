// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The tables of a write of each type in each way. Their rows and columns are those of the results, whose contenders name them. */
public final class WayTables {

    private static final String SEPARATOR = "/";
    private static final String FLOOR_COLUMN = "plain Java";
    private static final String RELEASED = "LAST_RELEASE";

    /* A ratio is bold if we need more than this multiple of what the last release needs. */
    private static final double NOTABLE = 1.2;

    private record Row(String type, int size) {
        String title() {
            return size == 0 ? type : type + " of " + String.format(Locale.ROOT, "%,d", size);
        }
    }

    private final Results results;

    WayTables(Results results) {
        this.results = results;
    }

    /** {@return the contender for the write of plain Java} */
    public static String floor(String type) {
        return ours(type, FLOOR_COLUMN);
    }

    /** {@return the contender for a write of the current version} */
    public static String ours(String type, String way) {
        return String.join(SEPARATOR, type, way, Cell.OURS);
    }

    /** {@return the contender for a write of the last release} */
    public static String released(String type, String way) {
        return String.join(SEPARATOR, type, way, RELEASED);
    }

    /** Returns the table {@code time} or {@code bytes}, or {@code release} with both of the last release divided by ours. */
    String named(String name) {
        return switch (name) {
            case "time" -> table(Cell.OURS, (row, way) -> rounded("way-time", row, way));
            case "bytes" -> table(Cell.OURS, (row, way) -> rounded("way-garbage", row, way));
            case "release" ->
                table(RELEASED, (row, way) -> ratio("way-time", row, way) + ", " + ratio("way-garbage", row, way));
            default -> throw new IllegalArgumentException("there is no table of the ways named " + name);
        };
    }

    private String rounded(String measure, Row row, String way) {
        return figure(measure, row, ours(row.type, way)).text();
    }

    /* A write can allocate nothing, so the least divisor is one byte. */
    private String ratio(String measure, Row row, String way) {
        double ratio = Math.max(1, figure(measure, row, released(row.type, way)).value())
                / Math.max(1, figure(measure, row, ours(row.type, way)).value());
        String text = Rounded.of(ratio) + "×";
        return ratio * NOTABLE < 1 ? "**" + text + "**" : text;
    }

    private Figure figure(String measure, Row row, String contender) {
        return results.find(new Cell(measure, contender, row.size)).orElseThrow();
    }

    private String table(String version, BiFunction<Row, String, String> cell) {
        List<Figure> figures = results.figures().stream()
                .filter(figure -> figure.cell().measure().equals("way-time")
                        && part(figure, 2).equals(version))
                .toList();
        List<String> ways =
                figures.stream().map(figure -> part(figure, 1)).distinct().toList();
        List<String> lines = new ArrayList<>();
        lines.add("| | " + String.join(" | ", ways) + " |");
        lines.add("|---|" + "--:|".repeat(ways.size()));
        figures.stream()
                .map(figure -> new Row(part(figure, 0), figure.cell().size()))
                .distinct()
                .forEach(row -> lines.add(ways.stream()
                        .map(way -> cell.apply(row, way))
                        .collect(Collectors.joining(" | ", "| " + row.title() + " | ", " |"))));
        return String.join("\n", lines);
    }

    private static String part(Figure figure, int index) {
        return figure.cell().contender().split(SEPARATOR, -1)[index];
    }
}
