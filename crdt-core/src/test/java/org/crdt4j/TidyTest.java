// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.crdt4j.testing.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Style of the sources of all modules, as far as neither formatter nor compiler sees it. */
@Tag("slow")
final class TidyTest {
    private static final String LICENCE = "// SPDX-License-Identifier: Apache-2.0";
    // Built from halves, or this file would break its own rule.
    private static final List<String> MARKS = List.of("TO" + "DO", "FIX" + "ME", "X" + "XX");
    private static final Pattern UNFINISHED = Pattern.compile("\\b(" + String.join("|", MARKS) + ")\\b");
    private static final Pattern SLEEP = Pattern.compile("\\b(Thread|TimeUnit\\.\\w+)\\." + "sleep\\(");
    private static final Path MAIN = Path.of("src", "main", "java");
    private static final Path TEST = Path.of("src", "test");
    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    @Test
    void sources_areTidy() throws IOException {
        List<Path> sources = sources();
        for (String folder :
                List.of("crdt-core", "tools", Repository.hasExtensions() ? "extensions/checks" : "checks")) {
            assertTrue(sources.stream().anyMatch(source -> source.startsWith(REPOSITORY.resolve(folder))), folder);
        }
        List<String> complaints = new ArrayList<>();
        for (Path source : sources) {
            for (String complaint : complaints(Files.readAllLines(source), isTest(source))) {
                complaints.add(REPOSITORY.relativize(source) + ": " + complaint);
            }
        }
        assertEquals(List.of(), complaints);
    }

    @Test
    void packages_haveDocumentation() {
        List<Path> undocumented = sources().stream()
                .filter(source -> inModule(source).startsWith(MAIN))
                .filter(source -> !source.endsWith("module-info.java"))
                .map(Path::getParent)
                .distinct()
                .filter(directory -> !Files.exists(directory.resolve("package-info.java")))
                .toList();
        assertEquals(List.of(), undocumented);
    }

    @Test
    void untidySources_areCaught() {
        assertEquals(List.of(), complaints(List.of(LICENCE, "class A {}"), true));
        assertEquals(1, complaints(List.of("class A {}"), false).size());
        assertEquals(
                1, complaints(List.of(LICENCE, "// TO" + "DO later"), false).size());
        assertEquals(
                1, complaints(List.of(LICENCE, "Thread." + "sleep(1);"), true).size());
    }

    private static List<String> complaints(List<String> lines, boolean isTest) {
        List<String> complaints = new ArrayList<>();
        if (lines.isEmpty() || !lines.get(0).equals(LICENCE)) {
            complaints.add("the first line is not " + LICENCE);
        }
        for (int i = 0; i < lines.size(); i++) {
            if (has(lines.get(i), MARKS, UNFINISHED)) {
                complaints.add("line " + (i + 1) + ": finish it, or write an issue");
            }
            if (isTest && has(lines.get(i), List.of("sleep"), SLEEP)) {
                complaints.add("line " + (i + 1) + ": wait for an event or use virtual time, do not sleep");
            }
        }
        return complaints;
    }

    /* A search for a plain word is many times faster than a pattern that begins at a word boundary. */
    private static boolean has(String line, List<String> words, Pattern pattern) {
        return words.stream().anyMatch(line::contains) && pattern.matcher(line).find();
    }

    private static boolean isTest(Path source) {
        return inModule(source).startsWith(TEST);
    }

    private static Path inModule(Path source) {
        Path module = source;
        while (!isModule(module)) {
            module = module.getParent();
        }
        return module.relativize(source);
    }

    private static boolean isModule(Path directory) {
        return Files.isRegularFile(directory.resolve("pom.xml"));
    }

    private static List<Path> sources() {
        return Repository.modules().stream()
                .map(module -> module.resolve("src"))
                .filter(Files::isDirectory)
                .flatMap(TidyTest::javaFiles)
                .sorted()
                .toList();
    }

    private static Stream<Path> javaFiles(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
