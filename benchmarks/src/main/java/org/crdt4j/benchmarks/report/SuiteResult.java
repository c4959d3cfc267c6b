// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The current result of one suite on one JDK release, stored as one JSON file.
 *
 * <p>A complete run replaces it. A run of single workloads replaces only their rows, so a result may consist of several runs. All figures
 * of one measure come from the same run, so their ratios hold.
 */
public final class SuiteResult {

    /* The oldest first, each with only the figures that are still current. Never empty. */
    private final List<Run> runs;
    private final Results results;

    private SuiteResult(List<Run> runs) {
        this.runs = List.copyOf(runs);
        JsonArray entries = new JsonArray();
        runs.forEach(run -> entries.addAll(run.results().entries()));
        this.results = new Results(entries);
    }

    /** {@return the result that consists of one run} */
    public static SuiteResult of(Run run) {
        return new SuiteResult(List.of(run));
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException if it does not contain the result that its name stands for; the message has the name
     */
    public static SuiteResult read(Path file) throws IOException {
        String fileName = String.valueOf(file.getFileName());
        try {
            JsonElement json = JsonParser.parseString(Files.readString(file));
            if (!json.isJsonArray() || json.getAsJsonArray().isEmpty()) {
                throw new IllegalArgumentException("not a list of runs");
            }
            List<Run> runs = new ArrayList<>();
            for (JsonElement element : json.getAsJsonArray()) {
                Run run = Run.parse(element.toString());
                if (!fileName.equals(run.name() + ".json")) {
                    throw new IllegalArgumentException("has a run that belongs in " + run.name() + ".json");
                }
                runs.add(run);
            }
            return new SuiteResult(runs);
        } catch (IllegalArgumentException | JsonParseException e) {
            throw new IllegalArgumentException(fileName + ": " + e.getMessage(), e);
        }
    }

    /** {@return this result after a later run of the same suite} */
    public SuiteResult updatedBy(Run later) {
        if (later.only().isEmpty() && later.kind() != Section.Kind.SPACES) { // which leaves out the million
            return of(later);
        }
        var measured = later.results().measures();
        List<Run> current = new ArrayList<>();
        for (Run run : runs) {
            Run rest = run.keeping(measure -> !measured.contains(measure));
            if (!rest.results().figures().isEmpty()) {
                current.add(rest);
            }
        }
        // A run also counts the allocations of workloads that it does not time.
        current.add(later.keeping(measured::contains));
        return new SuiteResult(current);
    }

    /** {@return the runs that the figures come from, the oldest first} */
    public List<Run> runs() {
        return runs;
    }

    /** {@return the figures of all runs} */
    public Results results() {
        return results;
    }

    /** {@return the name of the files without extension, such as {@code updates}} */
    public String name() {
        return runs.get(0).name();
    }

    Section.Kind kind() {
        return runs.get(0).kind();
    }

    String jdkRelease() {
        return runs.get(0).jdkRelease();
    }

    List<String> failed() {
        return runs.stream().flatMap(run -> run.failed().stream()).toList();
    }

    /** Formats the origin of the figures in one line. */
    String origin() {
        return distinct(Run::date) + ", commit " + distinct(Run::commit) + ", " + distinct(Run::machine) + ", "
                + distinct(Run::virtualMachines);
    }

    /** Formats the origin of some runs for a page on performance. It is empty if there is no such run. */
    Optional<String> source(Predicate<Run> isShown) {
        List<Run> shown = runs.stream().filter(isShown).toList();
        return shown.isEmpty() ? Optional.empty() : Optional.of(new SuiteResult(shown).source());
    }

    private String source() {
        return distinct(Run::machine) + "; JDK " + byPart(Run::jdk) + "; commit " + byPart(Run::commit) + "; " + days();
    }

    private String days() {
        List<String> days = runs.stream().map(Run::date).distinct().sorted().toList();
        return days.size() == 1 ? days.get(0) : days.get(0) + " to " + days.get(days.size() - 1);
    }

    /* Names the parts that have each value of a property, except for the value that the most have. */
    private String byPart(Function<Run, String> property) {
        Map<String, Set<String>> parts = new LinkedHashMap<>();
        for (Run run : runs) {
            parts.computeIfAbsent(property.apply(run), value -> new LinkedHashSet<>())
                    .add("`" + run.only() + "`");
        }
        String usual = Collections.max(
                parts.keySet(), Comparator.comparing(value -> parts.get(value).size()));
        parts.remove(usual);
        return parts.isEmpty()
                ? usual
                : parts.entrySet().stream()
                        .map(other -> other.getKey() + " for " + String.join(", ", other.getValue()))
                        .collect(Collectors.joining("; ", usual + " (exceptions by part: ", ")"));
    }

    /** Formats the result for {@link #read}. */
    public String json() {
        return runs.stream().map(run -> run.json().strip()).collect(Collectors.joining(",\n", "[", "]\n"));
    }

    private String distinct(Function<Run, String> property) {
        return runs.stream().map(property).distinct().collect(Collectors.joining(" and "));
    }
}
