// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One run: its origin and its results. It is stored as part of a {@link SuiteResult}.
 *
 * @param kind what was measured
 * @param mode how: {@code quick}, {@code full}, {@code smoke} or {@code check}
 * @param method the value that {@link #METHOD} had in that run
 * @param only the only workload or section measured, such as {@code W3}; empty for all
 * @param commit the commit of the sources
 * @param finished when it ended, in UTC, such as {@code 2026-01-02T03:04Z}; only the day in files of older runs
 * @param machine the description of the machine
 * @param jdk the version of the JDK that was measured, such as {@code 17.0.15}
 * @param failed the measurements without a figure
 * @param results the figures
 */
public record Run(
        Section.Kind kind,
        String mode,
        int method,
        String only,
        String commit,
        String finished,
        String machine,
        String jdk,
        List<String> failed,
        Results results) {

    /**
     * The number of today's way of measuring. Raise it with a change that the pages have to describe, so that they can tell the stored
     * figures from new ones. Number 2 runs forks in rotation, and has longer warm-ups for the parts {@code events}, {@code members} and
     * {@code documents}. Number 3 gives each column of the part {@code requests} a process of its own.
     */
    public static final int METHOD = 3;

    private static final String USUAL_JDK = "25";

    /** Returns the name of its result's files without extension: the suite, and the JDK if that is not the usual one. There is only one page. */
    public String name() {
        return kind.name().toLowerCase(Locale.ROOT)
                + (kind.isForThePages() || jdkRelease().equals(USUAL_JDK) ? "" : "-jdk" + jdkRelease())
                + (isSmoke() ? "-smoke" : "");
    }

    /** A smoke run measures nothing, so it must not replace a result. */
    boolean isSmoke() {
        return mode.equals("smoke");
    }

    /** Returns this run with the figures of some measures only. */
    Run keeping(Predicate<Measure> wanted) {
        return new Run(kind, mode, method, only, commit, finished, machine, jdk, failed, results.keeping(wanted));
    }

    /** Names its rows, to begin a line about one run among several. */
    String rows() {
        return results.measures().stream()
                .map(Measure::workload)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ", "Rows ", ". "));
    }

    /** Returns the day. */
    public String date() {
        return finished.substring(0, 10);
    }

    /** Returns the first number of the JDK's version. */
    public String jdkRelease() {
        return jdk.replaceFirst("\\D.*", "");
    }

    /** Formats the origin of the figures in one line. */
    String origin() {
        return date() + ", commit " + commit + ", " + machine + ", " + virtualMachines();
    }

    /** Returns the JVMs of the measured results; without any, the JDK. */
    String virtualMachines() {
        return results.virtualMachines().isEmpty() ? "JDK " + jdk : String.join(" and ", results.virtualMachines());
    }

    /** Formats the settings of the first measured result. */
    String settings() {
        for (JsonElement entry : results.entries()) {
            JsonObject object = entry.getAsJsonObject();
            if (object.has("warmupIterations")) {
                return object.get("forks").getAsInt() + " fork(s), "
                        + object.get("warmupIterations").getAsInt()
                        + " iterations of " + object.get("warmupTime").getAsString() + " to warm up and "
                        + object.get("measurementIterations").getAsInt() + " of "
                        + object.get("measurementTime").getAsString() + " measured";
            }
        }
        return switch (kind) {
            case CLIENTS -> "over loopback WebSockets; the crowd in the JVM of the server, without stores of its own";
            case NETWORK -> "at fixed rates";
            case SPACES -> "ours and the floor in turns; the round with the median ratio";
            case EDITORS ->
                "one server after the other; five clients in a document, each with a word and a cursor every two seconds;"
                        + " single keystrokes are typed in turn; only ours stores an edit before it passes it on";
            case SIMULATED -> "on virtual time";
            default -> "sizes only";
        };
    }

    /** Formats the run as JSON for {@link #parse}. */
    public String json() {
        JsonObject run = new JsonObject();
        run.addProperty("kind", kind.name());
        run.addProperty("mode", mode);
        run.addProperty("method", method);
        run.addProperty("only", only);
        run.addProperty("commit", commit);
        run.addProperty("finished", finished);
        run.addProperty("machine", machine);
        run.addProperty("jdk", jdk);
        JsonArray failures = new JsonArray();
        failed.forEach(failures::add);
        run.add("failed", failures);
        // One result per line, so that differences between runs are readable.
        Gson gson = new Gson();
        StringBuilder text = new StringBuilder(gson.toJson(run));
        text.setLength(text.length() - 1);
        text.append(",\"results\":[\n");
        List<String> lines = new ArrayList<>();
        results.entries().forEach(entry -> lines.add(gson.toJson(Entries.slim(entry.getAsJsonObject()))));
        return text.append(String.join(",\n", lines)).append("\n]}\n").toString();
    }

    /**
     * Reads a run.
     *
     * @throws IllegalArgumentException if something is missing or unknown
     */
    public static Run parse(String json) {
        try {
            JsonObject run = JsonParser.parseString(json).getAsJsonObject();
            List<String> failed = new ArrayList<>();
            run.getAsJsonArray("failed").forEach(failure -> failed.add(failure.getAsString()));
            return new Run(
                    Section.Kind.valueOf(text(run, "kind")),
                    text(run, "mode"),
                    run.has("method") ? run.get("method").getAsInt() : 1,
                    text(run, "only"),
                    text(run, "commit"),
                    text(run, "finished"),
                    text(run, "machine"),
                    text(run, "jdk"),
                    List.copyOf(failed),
                    new Results(run.getAsJsonArray("results")));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("not a run: " + e.getMessage(), e);
        }
    }

    private static String text(JsonObject run, String property) {
        if (!run.has(property)) {
            throw new IllegalArgumentException("no " + property);
        }
        return run.get(property).getAsString();
    }
}
