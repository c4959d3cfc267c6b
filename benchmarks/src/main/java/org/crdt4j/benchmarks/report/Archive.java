// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The stored results: one for each suite and JDK release. */
public final class Archive {

    private final List<SuiteResult> results;

    Archive(List<SuiteResult> results) {
        this.results = List.copyOf(results);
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

    /** {@return the result of a suite on a JDK release} Smoke runs do not count. */
    public Optional<SuiteResult> find(Section.Kind suite, String jdk) {
        return results.stream()
                .filter(result -> result.kind() == suite && result.jdkRelease().equals(jdk))
                .filter(result -> result.runs().stream().noneMatch(Run::isSmoke))
                .findFirst();
    }
}
