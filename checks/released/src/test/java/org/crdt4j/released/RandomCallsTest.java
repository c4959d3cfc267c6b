// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.crdt4j.house.Scale;
import org.crdt4j.released.calls.AnyCalls;
import org.crdt4j.released.calls.CallsProgram;
import org.crdt4j.released.calls.Comparison;
import org.crdt4j.released.calls.Corrections;
import org.crdt4j.released.calls.Difference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random calls have the same outcome on the last release and on today's classes, apart from the {@link Corrections} that {@code
 * differences.txt} lists. {@code -Dcalls.subjects} selects subjects by a regular expression, and {@code -Dcalls.seeds} sets the number of
 * seeds.
 *
 * <p>The calls cover the handles, also those of tables and trees, the plain and the operation-based types, the classes for late events, forms of texts, and records
 * with four classes of beans, at two replicas. Each call is compared by the values, its result or the class of its exception, the
 * versions, and the calls of listeners, actions, functions and getters. Further histories also draw settings, restarts
 * and saved bytes. A history ends at its first difference, unless only the calls of getters differ.
 */
@Tag("slow")
final class RandomCallsTest {

    /** The name of this program in {@code differences.txt}. */
    static final String PROGRAM = "random calls";

    private static final int ALL_SEEDS = 15;

    /* Five seeds have each class of values. */
    private static final int FEW_SEEDS = 5;

    private static final int SEEDS = Integer.getInteger("calls.seeds", Scale.isFull() ? ALL_SEEDS : FEW_SEEDS);

    private static final int SAMPLE_STRIDE = 20;

    /* The gate takes every twentieth history of its seeds, in which not every subject or listed case occurs. */
    private static final boolean IS_SAMPLE = !Scale.isFull() && Integer.getInteger("calls.seeds") == null;

    private static final String SUBJECTS = System.getProperty("calls.subjects", ".*");

    @Test
    void today_differsOnlyInTheListedCases() throws IOException {
        assertCovered(differencesOf(new CallsProgram()), ListedDifferences.casesOf(PROGRAM));
    }

    /** The calls depend only on their seed, so each difference comes from the library. */
    @Test
    @Tag("long")
    void lastRelease_doesNotDifferFromItself() throws IOException {
        assertCovered(differencesOf(released()), Set.of());
    }

    @Test
    void listedCase_mustApply_andCoversOnlyItsOutcome() {
        var step = Map.of(AnyCalls.SETTING, "strings", AnyCalls.CALL, "size[]", AnyCalls.RESULT, "1");
        Difference two = new Difference("handle set", 0, List.of(step), AnyCalls.RESULT, Map.of(AnyCalls.RESULT, "2"));
        Difference three =
                new Difference("handle set", 1, List.of(step), AnyCalls.RESULT, Map.of(AnyCalls.RESULT, "3"));
        Map<String, Predicate<Difference>> listed =
                Map.of("two", each -> each.is().equals("2"));

        assertEquals(List.of(), Comparison.complaints(List.of(two), listed));
        assertEquals(List.of("1 not listed, such as " + three), Comparison.complaints(List.of(two, three), listed));
        assertEquals(List.of("\"two\" is listed, but no longer applies."), Comparison.complaints(List.of(), listed));
        assertEquals(
                List.of("\"size\" accepts any outcome. It has to state the new one."),
                Comparison.complaints(
                        List.of(two),
                        Map.of("size", each -> each.of(AnyCalls.CALL).equals("size[]"))));
    }

    private static void assertCovered(List<Difference> differences, Set<String> listed) {
        Map<String, Predicate<Difference>> cases = new TreeMap<>(Corrections.named(listed));
        if (IS_SAMPLE) {
            cases.values().removeIf(covers -> differences.stream().noneMatch(covers));
        }
        List<String> complaints = Comparison.complaints(differences, cases);
        assertTrue(complaints.isEmpty(), () -> String.join("\n", complaints));
    }

    /* The failing actions would fill the log with their stack traces. */
    private static List<Difference> differencesOf(AnyCalls newer) throws IOException {
        Logger log = Logger.getLogger("org.crdt4j");
        Level level = log.getLevel();
        log.setLevel(Level.OFF);
        try {
            return Comparison.between(
                    released(),
                    newer,
                    Path.of("api", ReleasedVersion.last().toString(), "crdt-core.jar"),
                    SUBJECTS,
                    SEEDS,
                    IS_SAMPLE ? SAMPLE_STRIDE : 1);
        } finally {
            log.setLevel(level);
        }
    }

    private static AnyCalls released() {
        return ReleasedVersion.last().start(AnyCalls.class, CallsProgram.class);
    }
}
