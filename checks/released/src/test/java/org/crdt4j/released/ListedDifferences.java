// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the two files that list how today's version differs from the last release. Their first lines describe the columns. */
final class ListedDifferences {
    /**
     * A line of one of the files.
     *
     * @param columns what differs, then the reason, and last the upgrade step
     */
    record Line(List<String> columns) {
        String step() {
            return columns.get(columns.size() - 1);
        }
    }

    private ListedDifferences() {}

    /** Returns the lines of {@code api/allowed.txt}, by the break. */
    static Map<String, Line> ofApi() throws IOException {
        return read(Path.of("api", "allowed.txt"), 3);
    }

    /** Returns the lines of {@code differences.txt}, by the output of a program. */
    static Map<String, Line> ofResults() throws IOException {
        return read(Path.of("differences.txt"), 4);
    }

    /** Returns the cases that {@code differences.txt} lists for a program. */
    static Set<String> casesOf(String program) throws IOException {
        String prefix = program + ": ";
        return ofResults().keySet().stream()
                .filter(output -> output.startsWith(prefix))
                .map(output -> output.substring(prefix.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, Line> read(Path file, int count) throws IOException {
        Map<String, Line> lines = new TreeMap<>();
        for (String text : Files.readAllLines(file)) {
            if (!text.isBlank() && !text.startsWith("#")) {
                List<String> columns = List.of(text.split(" \\| ", -1));
                assertEquals(
                        count,
                        columns.stream().filter(column -> !column.isBlank()).count(),
                        () -> "A line of " + file + " ends with a reason and an upgrade step: " + text);
                assertNull(lines.put(columns.get(0), new Line(columns)), () -> file + " has this twice: " + text);
            }
        }
        return lines;
    }
}
