// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.TimeValue;

/** Says how the stored figures were measured, which can differ from how the code would measure them today. */
final class StoredMethod {

    private static final int FIRST_WITH_ROTATION = 2;

    private final List<Run> runs;

    StoredMethod(SuiteResult result) {
        runs = result.runs();
    }

    /** Returns whether a part has stored figures whose {@link Run#method} is below a number. */
    boolean isBefore(String part, int method) {
        return runs.stream().anyMatch(run -> run.only().equals(part) && run.method() < method);
    }

    /** Returns the shortest and the longest warm-up of JMH, such as {@code 2 to 12 s}. */
    String warmUp() {
        LongSummaryStatistics seconds = runs.stream()
                .flatMap(StoredMethod::ofJmh)
                .mapToLong(entry -> entry.get("warmupIterations").getAsLong()
                        * TimeValue.fromString(entry.get("warmupTime").getAsString())
                                .convertTo(TimeUnit.MILLISECONDS)
                        / 1_000)
                .summaryStatistics();
        return seconds.getCount() == 0
                ? PerformancePage.NOT_MEASURED
                : seconds.getMin() + " to " + seconds.getMax() + " s";
    }

    /** Returns a sentence on the order in which the forks ran. */
    String rotation() {
        List<Run> timed =
                runs.stream().filter(run -> ofJmh(run).findAny().isPresent()).toList();
        List<String> rotated = timed.stream()
                .filter(run -> run.method() >= FIRST_WITH_ROTATION)
                .map(Run::only)
                .toList();
        if (rotated.isEmpty()) {
            return "The JVMs of one cell ran before those of the next.";
        }
        String where = rotated.size() == timed.size()
                ? ""
                : rotated.stream().collect(Collectors.joining("`, `", " So far, that holds only for `", "`."));
        return "The JVMs of a row ran in rotation, so that a change in the speed of the machine affects all its cells."
                + where;
    }

    private static Stream<JsonObject> ofJmh(Run run) {
        return run.results().entries().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(entry -> entry.has("warmupIterations"));
    }
}
