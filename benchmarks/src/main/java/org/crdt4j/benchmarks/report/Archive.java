// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The stored runs, the newest first. */
public final class Archive {

    private final List<Run> runs;

    Archive(List<Run> runs) {
        this.runs = runs.stream()
                .sorted(Comparator.comparing(Run::finished).reversed().thenComparing(Run::name))
                .toList();
    }

    /**
     * Reads all JSON files of a directory.
     *
     * @throws IllegalArgumentException if a file does not contain a run; the message has its name
     */
    public static Archive read(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        }
        List<Run> runs = new ArrayList<>();
        for (Path file : files) {
            try {
                runs.add(Run.parse(Files.readString(file)));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file.getFileName() + ": " + e.getMessage(), e);
            }
        }
        return new Archive(runs);
    }

    /** Returns all runs. */
    public List<Run> runs() {
        return runs;
    }

    /** Returns the newest complete run with figures of a section for each JDK release, in ascending order of releases. */
    List<Run> newestOnEachJdk(Section section) {
        Map<Integer, Run> byRelease = new TreeMap<>();
        newest(section).forEach(run -> byRelease.putIfAbsent(Integer.parseInt(run.jdkRelease()), run));
        return List.copyOf(byRelease.values());
    }

    /** Returns the newest complete run on a JDK release that has figures of a section. */
    public Optional<Run> newest(Section section, String jdk) {
        return newest(section).stream()
                .filter(run -> run.jdkRelease().equals(jdk))
                .findFirst();
    }

    /** Returns the complete runs that have figures of a section, the newest first. */
    List<Run> newest(Section section) {
        return runs.stream()
                .filter(run -> isWhole(run) && !run.results().figures(section).isEmpty())
                .toList();
    }

    /** Returns the runs of single workloads that were made after a complete run, on the same JDK release, the oldest first. */
    List<Run> partsAfter(Run whole) {
        List<Run> parts = new ArrayList<>();
        for (Run run : runs.subList(0, runs.indexOf(whole))) {
            boolean isAlike = run.kind() == whole.kind() && run.jdkRelease().equals(whole.jdkRelease());
            if (isAlike && isMeasured(run) && !run.only().isEmpty()) {
                parts.add(0, run);
            }
        }
        return parts;
    }

    private static boolean isWhole(Run run) {
        return run.only().isEmpty() && isMeasured(run);
    }

    private static boolean isMeasured(Run run) {
        return run.mode().equals("quick") || run.mode().equals("full");
    }
}
