// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.benchmarks.report.Figure.Unit;

/**
 * Reads the results of a run: JMH's own JSON (an array of objects with a {@code benchmark}), exact sizes (objects with a {@code measure}
 * and {@code bytes}, {@code nanoseconds} or a {@code count}), and allocated bytes (a {@code measure} and {@code allocated}).
 */
public final class Results {

    private static final List<String> SIZE_PARAMETERS = List.of("size", "replicas", "bytes", "late", "threads");
    private static final List<String> CONTENDER_PARAMETERS = List.of("contender", "format", "shape", "order");
    private static final String ALLOCATION = "gc.alloc.rate.norm";

    private final JsonArray entries;
    private final List<Figure> figures = new ArrayList<>();
    private final Map<Figure, Spread> spreads = new HashMap<>();
    private final Set<String> machines = new LinkedHashSet<>();
    private final Map<List<Object>, Double> allocated = new HashMap<>();

    /**
     * Reads the entries.
     *
     * @throws IllegalArgumentException if the measure or unit of an entry is unknown
     */
    public Results(JsonArray entries) {
        this.entries = entries;
        for (JsonElement entry : entries) {
            JsonObject object = entry.getAsJsonObject();
            if (object.has("allocated")) {
                allocated.put(place(object), object.get("allocated").getAsDouble());
            }
        }
        for (JsonElement entry : entries) {
            JsonObject object = entry.getAsJsonObject();
            if (object.has("benchmark")) {
                Figure figure = timed(object);
                figures.add(figure);
                spreadOf(object.getAsJsonObject("primaryMetric")).ifPresent(spread -> spreads.put(figure, spread));
            } else if (!object.has("allocated")) {
                figures.add(exact(object));
            }
        }
    }

    /** Returns all figures in the order of their measurement. */
    public List<Figure> figures() {
        return figures;
    }

    /** Returns the figures of one section. */
    public List<Figure> figures(Section section) {
        return figures.stream()
                .filter(figure -> figure.measure().section() == section)
                .toList();
    }

    /** Returns the range of the forks of a figure. It is empty unless JMH has measured the figure in several forks. */
    Optional<Spread> spread(Figure figure) {
        return Optional.ofNullable(spreads.get(figure));
    }

    /** Returns the JVMs that the figures come from. */
    public Set<String> virtualMachines() {
        return machines;
    }

    /** Returns the entries. */
    public JsonArray entries() {
        return entries;
    }

    /** Returns the measures that have figures. */
    Set<Measure> measures() {
        Set<Measure> measures = new HashSet<>();
        figures.forEach(figure -> measures.add(figure.measure()));
        return measures;
    }

    /** Returns the results of some measures only. */
    Results keeping(Predicate<Measure> wanted) {
        JsonArray kept = new JsonArray();
        for (JsonElement entry : entries) {
            JsonObject object = entry.getAsJsonObject();
            String name = object.get(object.has("benchmark") ? "benchmark" : "measure")
                    .getAsString();
            if (wanted.test(measure(name))) {
                kept.add(entry);
            }
        }
        return new Results(kept);
    }

    /** Creates an entry with an exact number of bytes, in the format that this class reads. */
    public static JsonObject entry(Measure measure, int size, String contender, long bytes) {
        return entry(measure, size, contender, "bytes", bytes);
    }

    /** Creates an entry with a number of items, in the format that this class reads. */
    public static JsonObject count(Measure measure, int size, String contender, long count) {
        return entry(measure, size, contender, "count", count);
    }

    /** Creates an entry with a time measured without JMH, in the format that this class reads. */
    public static JsonObject time(Measure measure, int size, String contender, long nanoseconds) {
        return entry(measure, size, contender, "nanoseconds", nanoseconds);
    }

    /** Creates an entry with the bytes that an operation allocates, in the format that this class reads. */
    public static JsonObject allocated(Measure measure, int size, String contender, long bytes) {
        return entry(measure, size, contender, "allocated", bytes);
    }

    private static JsonObject entry(Measure measure, int size, String contender, String unit, long value) {
        JsonObject entry = new JsonObject();
        entry.addProperty("measure", measure.key());
        entry.addProperty("size", size);
        entry.addProperty("contender", contender);
        entry.addProperty(unit, value);
        return entry;
    }

    private static List<Object> place(JsonObject entry) {
        return List.of(
                measure(entry.get("measure").getAsString()),
                entry.get("size").getAsInt(),
                entry.get("contender").getAsString());
    }

    private static Figure exact(JsonObject entry) {
        Unit unit = entry.has("count") ? Unit.COUNT : entry.has("bytes") ? Unit.BYTES : Unit.NANOSECONDS;
        String property = switch (unit) {
            case COUNT -> "count";
            case BYTES -> "bytes";
            case NANOSECONDS -> "nanoseconds";
        };
        long value = entry.get(property).getAsLong();
        return new Figure(
                measure(entry.get("measure").getAsString()),
                entry.get("size").getAsInt(),
                entry.get("contender").getAsString(),
                value,
                value,
                value,
                unit,
                Double.NaN);
    }

    private Figure timed(JsonObject entry) {
        machines.add(
                entry.get("vmName").getAsString() + " " + entry.get("vmVersion").getAsString());
        JsonObject parameters = entry.has("params") ? entry.getAsJsonObject("params") : new JsonObject();
        JsonObject metric = entry.getAsJsonObject("primaryMetric");
        double[] iterations =
                forks(metric).stream().flatMapToDouble(Arrays::stream).sorted().toArray();
        Measure measure = measure(entry.get("benchmark").getAsString());
        int size = Integer.parseInt(parameter(parameters, SIZE_PARAMETERS, "0"));
        String contender = parameter(parameters, CONTENDER_PARAMETERS, Comparison.OURS);
        double profiled = measure.allocatesOnlyItsOwn() ? allocation(entry) : Double.NaN;
        return new Figure(
                measure,
                size,
                contender,
                median(iterations),
                iterations[0],
                iterations[iterations.length - 1],
                Unit.NANOSECONDS,
                allocated.getOrDefault(List.of(measure, size, contender), profiled));
    }

    private static Optional<Spread> spreadOf(JsonObject metric) {
        double[] medians =
                forks(metric).stream().mapToDouble(Results::median).sorted().toArray();
        return medians.length < 2 ? Optional.empty() : Optional.of(new Spread(medians[0], medians[medians.length - 1]));
    }

    /** Returns the iterations of each fork in nanoseconds for an operation, in ascending order. */
    private static List<double[]> forks(JsonObject metric) {
        String unit = metric.get("scoreUnit").getAsString();
        return metric.getAsJsonArray("rawData").asList().stream()
                .map(fork -> fork.getAsJsonArray().asList().stream()
                        .mapToDouble(JsonElement::getAsDouble)
                        .map(score -> unit.equals("ops/s") ? 1e9 / score : score * nanosecondsIn(unit))
                        .sorted()
                        .toArray())
                .toList();
    }

    private static double median(double[] sorted) {
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    private static Measure measure(String name) {
        return Measure.of(name)
                .orElseThrow(() -> new IllegalArgumentException("no row for " + name + ": add it to Measure"));
    }

    private static String parameter(JsonObject parameters, List<String> names, String otherwise) {
        return names.stream()
                .filter(parameters::has)
                .findFirst()
                .map(name -> parameters.get(name).getAsString())
                .orElse(otherwise);
    }

    private static double allocation(JsonObject entry) {
        JsonObject secondary =
                entry.has("secondaryMetrics") ? entry.getAsJsonObject("secondaryMetrics") : new JsonObject();
        return secondary.has(ALLOCATION)
                ? secondary.getAsJsonObject(ALLOCATION).get("score").getAsDouble()
                : Double.NaN;
    }

    private static double nanosecondsIn(String unit) {
        return switch (unit) {
            case "ns/op" -> 1;
            case "us/op" -> 1e3;
            case "ms/op" -> 1e6;
            case "s/op" -> 1e9;
            default -> throw new IllegalArgumentException("not a time an operation: " + unit);
        };
    }
}
