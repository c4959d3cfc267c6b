// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The files recommended for copying in examples/README.md are short enough. */
final class CoresTest {

    private static final int MAX_LINES = 150;

    @Test
    void filesToCopy_haveFewerThan150Lines() throws IOException {
        Path examples = Path.of("").toAbsolutePath();
        MarkdownPage page = MarkdownPage.parse(
                "README.md",
                Files.readAllLines(examples.resolve("README.md")).stream()
                        .filter(line -> line.startsWith("| ["))
                        .toList());
        List<String> cores =
                page.links().stream().filter(link -> link.endsWith(".java")).toList();
        assertTrue(cores.size() >= 4, () -> "found only " + cores);
        for (String core : cores) {
            int lines = Files.readAllLines(examples.resolve(core)).size();
            assertTrue(lines < MAX_LINES, () -> core + " has " + lines + " lines");
        }
        assertEquals(
                6, page.links().stream().filter(link -> link.startsWith("#")).count(), "one line a system");
    }
}
