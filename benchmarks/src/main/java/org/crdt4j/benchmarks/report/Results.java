// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Figure.Unit;

/**
 * The figures in a JSON array. An entry is either a result of JMH, or comes from a probe. A probe's entry has a {@code measure}, a {@code
 * contender}, a {@code size}, and one of {@code bytes}, {@code nanoseconds} and {@code count}.
 */
public final class Results {

    private static final Pattern PACKAGE = Pattern.compile("^([a-z]\\w*\\.)+");

    private final Map<Cell, Figure> figures = new LinkedHashMap<>();

    /** Reads the entries. */
    public Results(JsonArray entries) {
        for (JsonElement element : entries) {
            JsonObject entry = element.getAsJsonObject();
            Figure figure = entry.has("benchmark") ? ofJmh(entry) : ofProbe(entry);
            figures.put(figure.cell(), figure);
        }
    }

    /** Returns all figures, in the order of their entries. */
    public List<Figure> figures() {
        return List.copyOf(figures.values());
    }

    /** Returns the figure of a cell, if it was measured. */
    public Optional<Figure> find(Cell cell) {
        return Optional.ofNullable(figures.get(cell));
    }

    /** Returns those of the cells that have no figure. */
    public List<Cell> missing(List<Cell> cells) {
        return cells.stream().filter(cell -> !figures.containsKey(cell)).toList();
    }

    /** Creates an entry with a number of bytes. */
    public static JsonObject entry(String measure, int size, String contender, long bytes) {
        return entry(measure, size, contender, Unit.BYTES, bytes);
    }

    /** Creates an entry with a number of items. */
    public static JsonObject count(String measure, int size, String contender, long count) {
        return entry(measure, size, contender, Unit.COUNT, count);
    }

    /** Creates an entry with a time. */
    public static JsonObject time(String measure, int size, String contender, long nanoseconds) {
        return entry(measure, size, contender, Unit.NANOSECONDS, nanoseconds);
    }

    private static JsonObject entry(String measure, int size, String contender, Unit unit, long value) {
        JsonObject entry = new JsonObject();
        entry.addProperty("measure", measure);
        entry.addProperty("size", size);
        entry.addProperty("contender", contender);
        entry.addProperty(key(unit), value);
        return entry;
    }

    private static String key(Unit unit) {
        return unit.name().toLowerCase(Locale.ROOT);
    }

    private static Figure ofProbe(JsonObject entry) {
        Cell cell = new Cell(
                entry.get("measure").getAsString(),
                entry.get("contender").getAsString(),
                entry.get("size").getAsInt());
        Unit unit = Stream.of(Unit.values())
                .filter(each -> entry.has(key(each)))
                .findFirst()
                .orElseThrow();
        return new Figure(cell, unit, entry.get(key(unit)).getAsDouble());
    }

    private static Figure ofJmh(JsonObject entry) {
        JsonObject parameters = entry.has("params") ? entry.getAsJsonObject("params") : new JsonObject();
        Cell cell = new Cell(
                PACKAGE.matcher(entry.get("benchmark").getAsString()).replaceFirst(""),
                first(parameters, "contender", "format").orElse(Cell.OURS),
                Integer.parseInt(
                        first(parameters, "size", "replicas", "threads").orElse("0")));
        JsonObject metric = entry.getAsJsonObject("primaryMetric");
        double[] sorted = metric.getAsJsonArray("rawData").asList().stream()
                .flatMap(fork -> fork.getAsJsonArray().asList().stream())
                .mapToDouble(score ->
                        nanoseconds(score.getAsDouble(), metric.get("scoreUnit").getAsString()))
                .sorted()
                .toArray();
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return new Figure(cell, Unit.NANOSECONDS, median, sorted[0], sorted[sorted.length - 1]);
    }

    private static Optional<String> first(JsonObject parameters, String... names) {
        return Stream.of(names)
                .filter(parameters::has)
                .findFirst()
                .map(name -> parameters.get(name).getAsString());
    }

    private static double nanoseconds(double score, String unit) {
        return switch (unit) {
            case "ns/op" -> score;
            case "ops/s" -> 1e9 / score;
            default -> throw new IllegalArgumentException("a benchmark has to measure ns/op or ops/s, not " + unit);
        };
    }
}
