// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.report.Results;

/** Measures presence, a rate limit and a deny-list at three pods, each of which is a process: with the recipes, or with Redis. */
public final class RecipesProbe implements AutoCloseable {

    enum Contender {
        /** The recipes, with the default collector G1. */
        OURS,
        /** The recipes, with ZGC. */
        ZGC,
        /** Clients of Redis, with G1. */
        REDIS
    }

    private final Contender contender;
    private final Extent extent;
    private final String cluster = "recipes-" + UUID.randomUUID();
    private final List<Process> pods = new ArrayList<>();
    private final JsonArray figures = new JsonArray();

    private RecipesProbe(Contender contender, Extent extent) {
        this.contender = contender;
        this.extent = extent;
    }

    /**
     * Runs the program. Its arguments are the file to write, and {@code OURS}, {@code ZGC} or {@code REDIS}. For a short trial, a third one gives the
     * users, clients, tokens, calls in a second and seconds of a window, such as {@code 500,1000,2000,300,4}.
     */
    public static void main(String[] arguments) throws IOException {
        Extent extent = arguments.length > 2 ? Extent.parse(arguments[2]) : Extent.REAL;
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(Contender.valueOf(arguments[1]), extent)));
    }

    static JsonArray measure(Contender contender, Extent extent) throws IOException {
        if (contender != Contender.REDIS) {
            return measure(contender, extent, List.of());
        }
        try (RedisServer redis = RedisServer.start()) {
            JsonArray figures = measure(contender, extent, List.of(redis.address()));
            figures.add(Results.entry("recipe-server-memory", 0, contender.name(), redis.usedMemory()));
            return figures;
        }
    }

    private static JsonArray measure(Contender contender, Extent extent, List<String> server) throws IOException {
        try (RecipesProbe probe = new RecipesProbe(contender, extent)) {
            List<String> first = List.of(probe.startPod(server));
            for (int pod = 1; pod < Extent.PODS; pod++) {
                probe.startPod(first);
            }
            probe.ask("fill");
            probe.record();
            return probe.figures;
        }
    }

    /* Returns the address that further pods need. */
    private String startPod(List<String> addresses) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms1g",
                "-Xmx1g",
                contender == Contender.ZGC ? "-XX:+UseZGC" : "-XX:+UseG1GC",
                "-XX:+AlwaysPreTouch",
                "-cp",
                System.getProperty("java.class.path"),
                PodProcess.class.getName(),
                contender.name(),
                "" + pods.size(),
                extent.text(),
                cluster));
        command.addAll(addresses);
        Process pod = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        pods.add(pod);
        Runtime.getRuntime().addShutdownHook(new Thread(pod::destroyForcibly));
        return answerOf(pod);
    }

    private void record() throws IOException {
        time("recipe-longest-pause", largest(ask("" + (System.currentTimeMillis() + 1_000))));
        Load.Times allow = record("recipe-allow", "recipe-allow-p999", "recipe-allow-max");
        record("recipe-online", "recipe-online-p999", "recipe-online-max");
        record("recipe-revoked", "recipe-revoked-p999", "recipe-revoked-max");
        time("recipe-put", nextTimes().own().getValueAtPercentile(50));
        time("recipe-after-ends", allow.afterEnds().getMaxValue());
        time("recipe-between-ends", allow.others().getMaxValue());
        figures.add(Results.entry("recipe-heap", 0, contender.name(), largest(ask("heap"))));
    }

    /* The pods give their times in the order of Load.Call. */
    private Load.Times nextTimes() throws IOException {
        Load.Times times = new Load.Times();
        for (Histogram histogram : times.all()) {
            ask("times").forEach(line -> histogram.add(PodProcess.decoded(line)));
        }
        return times;
    }

    private Load.Times record(String median, String p999, String maximum) throws IOException {
        Load.Times times = nextTimes();
        Histogram delays = times.others().copy();
        delays.add(times.afterEnds());
        time(median, times.own().getValueAtPercentile(50));
        time(p999, delays.getValueAtPercentile(99.9));
        time(maximum, delays.getMaxValue());
        return times;
    }

    private void time(String measure, long nanos) {
        figures.add(Results.time(measure, 0, contender.name(), nanos));
    }

    private static long largest(List<String> numbers) {
        return numbers.stream().mapToLong(Long::parseLong).max().orElseThrow();
    }

    /* All pods do the step at the same time. */
    private List<String> ask(String line) throws IOException {
        for (Process pod : pods) {
            pod.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            pod.getOutputStream().flush();
        }
        List<String> answers = new ArrayList<>();
        for (Process pod : pods) {
            answers.add(answerOf(pod));
        }
        return answers;
    }

    private static String answerOf(Process pod) throws IOException {
        String line = pod.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw new IOException("a pod has failed; its error output has the cause");
        }
        return line;
    }

    @Override
    public void close() {
        pods.forEach(Process::destroyForcibly);
        pods.forEach(pod -> pod.onExit().join());
    }
}
