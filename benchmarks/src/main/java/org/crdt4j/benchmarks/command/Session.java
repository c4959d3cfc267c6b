// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.workload.Contender;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs rows of steps and probes one after the other, prints the progress, and collects the results. */
final class Session {

    private final Optional<Path> jdk;
    private final PrintStream progress;
    private final JsonArray entries = new JsonArray();
    private final List<String> failed = new ArrayList<>();
    private final long start = System.nanoTime();

    /**
     * Creates an empty session.
     *
     * @param jdk the JDK to measure; that of this process if empty
     * @param progress receives a line per step
     */
    Session(Optional<Path> jdk, PrintStream progress) {
        this.jdk = jdk;
        this.progress = progress;
    }

    /** Returns all results so far, in the format of {@link Results}. */
    JsonArray entries() {
        return entries;
    }

    /** Returns the steps without a result. */
    List<String> failed() {
        return failed;
    }

    double seconds() {
        return (System.nanoTime() - start) / 1e9;
    }

    /** Runs all rows. A step that throws an exception is recorded, and the others continue. */
    void run(List<Row> rows) throws BenchException {
        List<Step> steps = Row.stepsOf(rows);
        if (!steps.isEmpty() && steps.stream().allMatch(step -> step.effort().forks() == 0)) {
            // No times are measured, so other benchmarks on the machine do not matter.
            System.setProperty("jmh.ignoreLock", "true");
        }
        double all = steps.stream().mapToDouble(Step::seconds).sum();
        double done = 0;
        int count = 0;
        for (Row row : rows) {
            for (Forks forks : row.measure(this::fork)) {
                done += forks.step().seconds();
                count++;
                progress.printf(
                        Locale.ROOT,
                        "[%3d/%d, %3.0f %%, %s] %s: %s%n",
                        count,
                        steps.size(),
                        100 * done / all,
                        Durations.text(seconds()),
                        forks.step().label(),
                        keep(forks));
            }
        }
    }

    /* Returns the outcome for the progress output. */
    private String keep(Forks forks) {
        Optional<String> failure = forks.failure();
        if (failure.isPresent()) {
            failed.add(forks.step().label());
            return "FAILED " + failure.get();
        }
        JsonArray made = forks.joined();
        entries.addAll(made);
        return new Results(made).figures().get(0).inWords();
    }

    private void fork(Forks forks) throws BenchException {
        try {
            forks.add(json(new Runner(options(forks.step())).run()));
        } catch (RunnerException | RuntimeException e) {
            String message = String.valueOf(e.getMessage());
            if (message.contains("Another JMH instance")) {
                throw BenchException.failure(
                        "another benchmark is running on this machine, which would invalidate both results");
            }
            forks.fail(message.lines().findFirst().orElse(""));
        }
    }

    private static JsonArray json(Collection<RunResult> results) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(out, false, StandardCharsets.UTF_8);
        ResultFormatFactory.getInstance(ResultFormatType.JSON, printer).writeOut(results);
        printer.flush();
        return JsonParser.parseString(out.toString(StandardCharsets.UTF_8)).getAsJsonArray();
    }

    /* The options of one fork. */
    private Options options(Step step) {
        Effort effort = step.effort();
        ChainedOptionsBuilder options = new OptionsBuilder()
                .include(step.pattern())
                .forks(Math.min(1, effort.forks()))
                .threads(Integer.parseInt(step.parameters().getOrDefault("threads", "1")))
                .warmupIterations(effort.warmups())
                .warmupTime(TimeValue.milliseconds(effort.millis()))
                .measurementIterations(effort.iterations())
                .measurementTime(TimeValue.milliseconds(effort.millis()))
                .shouldDoGC(false)
                .shouldFailOnError(true)
                .addProfiler(GCProfiler.class)
                .verbosity(VerboseMode.SILENT);
        step.parameters().forEach((name, value) -> options.param(name, value));
        if (effort.forks() > 0) {
            String heap = effort.heapMiB() + "m";
            options.jvmArgs(
                    "-Xms" + heap,
                    "-Xmx" + heap,
                    "-XX:+AlwaysPreTouch",
                    // Touching huge pages takes a third of the time. Not every system supports them.
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UseTransparentHugePages",
                    // Peers leave threads running, for which JMH would wait half a minute.
                    "-Djmh.shutdownTimeout=1",
                    "-Djmh.shutdownTimeout.step=1",
                    Contender.JVM_ARGUMENT);
            options.jvmArgsAppend();
        }
        jdk.ifPresent(home -> options.jvm(home.resolve("bin").resolve("java").toString()));
        return options.build();
    }

    /**
     * Runs a probe in a separate process, on the JDK to measure, with more environment variables. The file that it writes stays in a
     * directory until its next run, so its figures survive a later failure.
     */
    void probe(Probe probe, Map<String, String> variables, Path directory) throws BenchException {
        try {
            Path file = Files.createDirectories(directory).resolve(probe.fileName());
            Files.deleteIfExists(file);
            if (succeeds(probe, variables, file)) {
                entries.addAll(JsonParser.parseString(Files.readString(file)).getAsJsonArray());
            }
        } catch (IOException e) {
            throw BenchException.failure("cannot count " + probe.title() + ": " + e.getMessage());
        }
        progress.printf(Locale.ROOT, "[%s] counted %s%n", Durations.text(seconds()), probe.title());
    }

    private boolean succeeds(Probe probe, Map<String, String> variables, Path file) throws IOException, BenchException {
        String java = jdk.map(Path::toString).orElse(System.getProperty("java.home")) + "/bin/java";
        List<String> command = new ArrayList<>(List.of(
                java,
                "-Xmx" + probe.heapMiB() + "m",
                Contender.JVM_ARGUMENT,
                // JOL can read these objects without it, but throws an exception for each inaccessible field.
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "-Djdk.attach.allowAttachSelf=true",
                "-Djol.magicFieldOffset=true",
                "-cp",
                System.getProperty("java.class.path"),
                probe.main(),
                file.toString()));
        command.addAll(probe.arguments());
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(variables);
        Path log = Path.of(file + ".log");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (process.waitFor() != 0) {
                failed.add(probe.title());
                progress.println("FAILED: " + probe.title() + "; its output is in " + log + "; to run it manually: "
                        + String.join(" ", command));
                return false;
            }
            return true;
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw BenchException.failure("interrupted");
        }
    }
}
