// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The stored results: one for each suite and JDK release. */
public final class Archive {

    private final List<SuiteResult> results;

    Archive(List<SuiteResult> results) {
        this.results = results.stream()
                .sorted(Comparator.comparingInt(result -> Integer.parseInt(result.jdkRelease())))
                .toList();
    }

    /**
     * Reads all JSON files of a directory.
     *
     * @throws IllegalArgumentException if a file does not contain a result; the message has its name
     */
    public static Archive read(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        }
        List<SuiteResult> results = new ArrayList<>();
        for (Path file : files) {
            results.add(SuiteResult.read(file));
        }
        return new Archive(results);
    }

    List<SuiteResult> results() {
        return results;
    }

    /** {@return the result on a JDK release that has figures of a section} */
    public Optional<SuiteResult> find(Section section, String jdk) {
        return onEachJdk(section).stream()
                .filter(result -> result.jdkRelease().equals(jdk))
                .findFirst();
    }

    /** Returns the results that have figures of a section, in ascending order of JDK releases. Smoke runs do not count. */
    List<SuiteResult> onEachJdk(Section section) {
        return results.stream()
                .filter(result -> result.runs().stream().noneMatch(Run::isSmoke))
                .filter(result -> !result.results().figures(section).isEmpty())
                .toList();
    }
}
