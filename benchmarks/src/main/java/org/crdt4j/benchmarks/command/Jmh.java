// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.service.W14Service;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** Has JMH measure one cell, and keeps the iterations and the settings from its JSON. */
final class Jmh {

    /* The rest is statistics that mean little for so few iterations, and the path of the JDK. */
    private static final Set<String> KEPT = Set.of(
            "benchmark",
            "forks",
            "jvmArgs",
            "jdkVersion",
            "vmName",
            "vmVersion",
            "warmupIterations",
            "warmupTime",
            "measurementIterations",
            "measurementTime",
            "params",
            "primaryMetric");

    /** The transport of Pekko needs this. */
    static final String OPENS = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    private Jmh() {}

    /** Returns the entry of the time, and one of the allocated bytes if they are wanted. These include a setup for each invocation. */
    static JsonArray measure(Cell cell, Effort effort, boolean withAllocation, Path directory) throws IOException {
        Path file = directory.resolve(cell.toString().replace(' ', '-') + ".json");
        Path log = Path.of(file + ".log");
        ChainedOptionsBuilder options = options(cell, effort)
                .resultFormat(ResultFormatType.JSON)
                .result(file.toString())
                .output(log.toString());
        if (withAllocation) {
            options.addProfiler(GCProfiler.class);
        }
        try {
            new Runner(options.build()).run();
        } catch (RunnerException failure) {
            throw new IOException(
                    cell + " has failed: " + failure.getMessage() + "; JMH's output is in " + log, failure);
        }
        JsonObject entry = JsonParser.parseString(Files.readString(file))
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
        JsonArray entries = new JsonArray();
        entries.add(entry);
        if (withAllocation) {
            double bytes = entry.getAsJsonObject("secondaryMetrics")
                    .getAsJsonObject("gc.alloc.rate.norm")
                    .get("score")
                    .getAsDouble();
            entries.add(Results.entry(cell.allocation().measure(), cell.size(), cell.contender(), Math.round(bytes)));
        }
        entry.keySet().retainAll(KEPT);
        entry.getAsJsonObject("primaryMetric").keySet().retainAll(Set.of("scoreUnit", "rawData"));
        return entries;
    }

    /* The benchmarks have several names for the contender and the size. JMH ignores the parameters that a benchmark lacks. */
    private static ChainedOptionsBuilder options(Cell cell, Effort effort) {
        String size = Integer.toString(cell.size());
        return new OptionsBuilder()
                .include(Pattern.quote("." + cell.measure()) + "$")
                .param("contender", cell.contender())
                .param("format", cell.contender())
                .param("size", size)
                .param("replicas", size)
                .param("threads", size)
                .threads(cell.measure().startsWith(W14Service.class.getSimpleName()) ? cell.size() : 1)
                .forks(effort.forks())
                .warmupIterations(effort.warmUps())
                .warmupTime(TimeValue.milliseconds(effort.millis()))
                .measurementIterations(effort.iterations())
                .measurementTime(TimeValue.milliseconds(effort.millis()))
                .shouldFailOnError(true)
                .jvmArgsAppend()
                .jvmArgs(
                        "-Xms" + effort.heapMiB() + "m",
                        "-Xmx" + effort.heapMiB() + "m",
                        "-XX:+UseG1GC",
                        OPENS,
                        "-XX:+AlwaysPreTouch",
                        // Touching huge pages takes a third of the time. Not every system supports them.
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:+UseTransparentHugePages",
                        // Peers leave threads running, for which JMH would wait half a minute.
                        "-Djmh.shutdownTimeout=1",
                        "-Djmh.shutdownTimeout.step=1");
    }
}
