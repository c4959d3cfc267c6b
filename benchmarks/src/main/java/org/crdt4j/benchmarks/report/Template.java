// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a page, whose {@linkplain Cell cells} also decide what JMH measures. It can have these places:
 *
 * <ul>
 *   <li>{@code {{CELL}}} is a figure, and {@code {{rate CELL}}} a time as operations per second.
 *   <li>{@code {{ratio CELL}}} is the figure divided by ours.
 *   <li>{@code {{faster CELL, CELL}}} is the range of such ratios, and {@code {{slower CELL, CELL}}} that of their inverses.
 *   <li>{@code {{origin PART}}} names the versions and the machine of a part's figures.
 *   <li>{@code {{ways NAME}}} is a table of {@link WayTables}.
 * </ul>
 *
 * @param text the text with its places
 */
public record Template(String text) {

    private static final Pattern PLACE = Pattern.compile("\\{\\{(?:([a-z]+)(?: |(?=})))?(.*?)}}");
    private static final Set<String> WITHOUT_CELLS = Set.of("origin", "ways");

    /** Reads a resource in the package of a class. */
    public static Template read(Class<?> owner, String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return new Template(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Returns the cells in the order of the text, each once. */
    public List<Cell> cells() {
        return PLACE.matcher(text)
                .results()
                .filter(place -> !WITHOUT_CELLS.contains(kind(place)))
                .flatMap(place -> cellsIn(place.group(2)))
                .distinct()
                .toList();
    }

    /**
     * Fills in the figures of runs, which are given by the names of their parts.
     *
     * @throws IllegalArgumentException if a place has no figure
     */
    public String render(Map<String, Run> runs) {
        JsonArray entries = new JsonArray();
        runs.values().forEach(run -> entries.addAll(run.results()));
        Results results = new Results(entries);
        return PLACE.matcher(text)
                .replaceAll(place -> Matcher.quoteReplacement(fill(kind(place), place.group(2), runs, results)));
    }

    private static String kind(MatchResult place) {
        return Objects.requireNonNullElse(place.group(1), "");
    }

    private static String fill(String kind, String argument, Map<String, Run> runs, Results results) {
        return switch (kind) {
            case "" -> figure(Cell.parse(argument), results).text();
            case "rate" ->
                Rounded.of(1e9 / figure(Cell.parse(argument), results).value());
            case "ratio" -> Rounded.of(ratio(Cell.parse(argument), results)) + "×";
            case "faster" -> range(argument, cell -> ratio(cell, results));
            case "slower" -> range(argument, cell -> 1 / ratio(cell, results));
            case "origin" ->
                Optional.ofNullable(runs.get(argument))
                        .orElseThrow(() -> notMeasured(argument))
                        .origin();
            case "ways" -> new WayTables(results).named(argument);
            default -> throw new IllegalArgumentException("a template has no place of the kind " + kind);
        };
    }

    private static Stream<Cell> cellsIn(String argument) {
        return Pattern.compile(", ").splitAsStream(argument).map(Cell::parse);
    }

    private static String range(String cells, ToDoubleFunction<Cell> value) {
        DoubleSummaryStatistics values = cellsIn(cells).mapToDouble(value).summaryStatistics();
        return Stream.of(values.getMin(), values.getMax())
                .map(Rounded::of)
                .distinct()
                .collect(Collectors.joining(" to "));
    }

    private static double ratio(Cell cell, Results results) {
        return figure(cell, results).value()
                / figure(cell.of(Cell.OURS), results).value();
    }

    private static Figure figure(Cell cell, Results results) {
        return results.find(cell).orElseThrow(() -> notMeasured(cell));
    }

    private static IllegalArgumentException notMeasured(Object what) {
        return new IllegalArgumentException(what + " is not measured");
    }
}
