// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files generated from the stored results: the pages on performance, the table of the README, and a report with pictures for each other suite. */
public final class Docs {

    /** The directory of the results that are under version control. */
    public static final Path RESULTS = Path.of("benchmarks", "results");

    /** The directory of all other results, and of reports and pictures. */
    public static final Path REPORTS = Path.of("benchmarks", "target", "results");

    static final Path PAGE = Path.of("docs", "reference", "performance.md");

    static final Path EXTENSIONS = Path.of("docs", "extensions", "performance.md");

    static final Path README = Path.of("README.md");

    /* The table, and the paragraph on its spreads. */
    private static final Pattern README_TABLE = Pattern.compile("(?m)^\\| JMH.*\\R(\\|.*\\R)+\\RA figure is .*\\R");

    private final Path repository;
    private final Map<Path, String> files = new TreeMap<>();

    /**
     * Generates all files in memory.
     *
     * @param repository the root of the repository
     */
    public Docs(Path repository) throws IOException {
        this.repository = repository;
        for (SuiteResult result : Archive.read(repository.resolve(RESULTS)).results()) {
            if (result.kind() == Section.Kind.PAGE) {
                files.put(PAGE, PerformancePage.library().render(result));
                files.put(EXTENSIONS, PerformancePage.extensions().render(result));
                addReadme(result);
            } else {
                RunPages.files(result).forEach((name, content) -> files.put(REPORTS.resolve(name), content));
            }
        }
    }

    private void addReadme(SuiteResult result) throws IOException {
        Matcher table = README_TABLE.matcher(Files.readString(repository.resolve(README)));
        if (!table.find()) {
            throw new IOException(README + " has no table that begins with \"| JMH\", followed by \"A figure is\"");
        }
        files.put(
                README,
                table.replaceFirst(
                        Matcher.quoteReplacement(PerformancePage.readmeTable().render(result))));
    }

    /** Returns the files that are missing or differ, relative to the root. */
    List<Path> stale() throws IOException {
        List<Path> stale = new ArrayList<>();
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Path path = repository.resolve(file.getKey());
            if (!Files.exists(path) || !Files.readString(path).equals(file.getValue())) {
                stale.add(file.getKey());
            }
        }
        return stale;
    }

    /** Writes the files that differ, and returns them. */
    public List<Path> write() throws IOException {
        List<Path> stale = stale();
        for (Path file : stale) {
            Path path = repository.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, files.get(file));
        }
        return stale;
    }
}
