// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.crdt4j.testing.Repository;
import org.junit.jupiter.api.Test;

/** Each listed difference from the last release has an upgrade step on the pages, or says why the manual's programs do not meet it. */
class ListedDifferencesTest {
    private static final String STEP = "step: ";
    private static final String NO_STEP = "no step: ";

    /** Returns the page with the steps that the changelog leaves out. */
    Path upgradePage() {
        return Repository.ROOT.resolve("docs/reference/compatibility.md");
    }

    @Test
    void eachDifference_hasItsUpgradeStep() throws IOException {
        String heading = "### From " + ReleasedVersion.last();
        String steps = tableOfBreaks() + section(heading, Files.readString(upgradePage()));

        List<String> unmet = Stream.of(ListedDifferences.ofApi(), ListedDifferences.ofResults())
                .flatMap(lines -> lines.values().stream())
                .map(ListedDifferences.Line::step)
                .filter(step -> !isMet(step, steps))
                .distinct()
                .toList();

        assertEquals(
                List.of(),
                unmet,
                "The last column is \"step: WORDS\", with words from the changelog's table of breaks or from the section \""
                        + heading + "\" of " + upgradePage().getFileName()
                        + ". It is \"no step: REASON\" if no program of"
                        + " the manual meets the difference.");
    }

    @Test
    void eachEditOfTheManualsPrograms_isAStepOfTheChangelog() throws IOException {
        List<String> lines = Files.readAllLines(Repository.ROOT.resolve("checks/released/programs.patch"));
        String table = tableOfBreaks();

        for (int index = 1; index < lines.size(); index++) {
            String line = lines.get(index);
            if (line.startsWith("diff ")) {
                assertTrue(lines.get(index - 1).startsWith(STEP), () -> "No step stands above " + line);
            } else if (line.startsWith(STEP)) {
                assertTrue(isMet(line, table), () -> "The changelog's table of breaks lacks the " + line);
            }
        }
    }

    /* The last release stays in the changelog until the next snapshot begins, and its breaks must not count. */
    private static String tableOfBreaks() throws IOException {
        String changelog = Files.readString(Repository.ROOT.resolve("CHANGELOG.md"));
        return changelog.contains("\n## " + ReleasedVersion.last()) ? "" : section("### Breaks", changelog);
    }

    @Test
    void step_countsOnlyInTheSectionOfTheRelease() {
        String steps = section("### From 2", "# Steps\n### From 2\nCall `size()`.\n### From 1\nCall `count()`.\n");

        assertTrue(isMet("step: `size()`", steps));
        assertTrue(isMet("no step: the manual does not show it", steps));
        assertFalse(isMet("step: `count()`", steps));
        assertFalse(isMet("step: ", steps));
        assertFalse(isMet("`size()`", steps));
        assertEquals("", section("### From 3", "# Steps\n### From 2\nCall `size()`.\n"));
    }

    private static boolean isMet(String step, String steps) {
        String text = step.substring(step.indexOf(": ") + 1).strip();
        return !text.isEmpty() && (step.startsWith(NO_STEP) || (step.startsWith(STEP) && steps.contains(text)));
    }

    private static String section(String heading, String page) {
        return String.join(
                "\n",
                page.lines()
                        .dropWhile(line -> !line.equals(heading))
                        .skip(1)
                        .takeWhile(line -> !line.matches("#{1,3} .*"))
                        .toList());
    }
}
