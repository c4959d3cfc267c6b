// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import com.google.gson.JsonArray;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Run;

/**
 * Measures parts, one after the other.
 *
 * @param repository the root of the repository
 * @param progress gets a line for each cell and probe
 */
record Session(Path repository, PrintStream progress) {

    /** Measures all figures of a part, or throws an exception. */
    Run measure(Part part) throws IOException, InterruptedException {
        progress.println(part.name() + ": about " + part.minutes() + " min");
        Map<String, String> versions = new LinkedHashMap<>();
        versions.put("crdt4j", Peer.maven("crdt4j", Session.class).version().find());
        for (Peer peer : part.peers()) {
            versions.put(peer.name(), peer.version().find());
        }
        String commit = commit();
        JsonArray entries = new JsonArray();
        for (Probe probe : part.probes()) {
            progress.println("  " + probe.main().getSimpleName() + " " + String.join(" ", probe.arguments()));
            entries.addAll(probe.run(rawResults()));
        }
        entries.addAll(benchmarks(part));
        List<Cell> missing = new Results(entries).missing(part.cells());
        if (!missing.isEmpty()) {
            throw new IOException("no figure for " + missing);
        }
        String now = Instant.now().truncatedTo(ChronoUnit.MINUTES).toString();
        return new Run(commit, now, machine(), System.getProperty("java.version"), versions, entries);
    }

    /** Runs each JMH benchmark of a part once. Its times mean nothing, so other benchmarks may run meanwhile. */
    void smoke(Part part) throws IOException {
        System.setProperty("jmh.ignoreLock", "true");
        List<Cell> missing = new Results(benchmarks(part.withEffort(_ -> Effort.SMOKE))).missing(part.cells());
        if (missing.stream().anyMatch(Cell::isBenchmark)) {
            throw new IOException("no figure for " + missing);
        }
    }

    private JsonArray benchmarks(Part part) throws IOException {
        JsonArray entries = new JsonArray();
        for (Cell cell : part.cells().stream().filter(Cell::isBenchmark).toList()) {
            JsonArray measured = Jmh.measure(
                    cell, part.effort().apply(cell), part.cells().contains(cell.allocation()), rawResults());
            progress.println("  " + cell + ": "
                    + new Results(measured).figures().stream().map(Figure::text).collect(Collectors.joining(", ")));
            entries.addAll(measured);
        }
        return entries;
    }

    private Path rawResults() throws IOException {
        return Files.createDirectories(repository.resolve("benchmarks/target/results"));
    }

    /* Results and pages do not count as changes, since an earlier part has written them. */
    private String commit() {
        try {
            String hash = git("rev-parse", "--short=9", "HEAD");
            boolean isClean = git("status", "--porcelain", "--", ".", ":!*/results/*", ":!*.md")
                    .isEmpty();
            return hash.isEmpty() ? "unknown" : isClean ? hash : hash + "-modified";
        } catch (IOException noGit) {
            return "unknown";
        }
    }

    private String git(String... arguments) throws IOException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(repository.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return git.inputReader(StandardCharsets.UTF_8).readAllAsString().strip();
    }

    private static String machine() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long gibibytes = Math.round(system.getTotalMemorySize() / (double) (1L << 30));
        return Runtime.getRuntime().availableProcessors() + " cores, " + gibibytes + " GiB, " + system.getName();
    }
}
