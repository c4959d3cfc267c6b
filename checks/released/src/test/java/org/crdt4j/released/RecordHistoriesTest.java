// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.crdt4j.released.RecordStep.Action;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random histories of records give the same reads, JSON, events and exceptions on the jars of the live releases as on today's classes, apart
 * from the {@link RecordCorrections} that {@code differences.txt} lists for each release.
 */
@Tag("slow")
final class RecordHistoriesTest {

    /** The name of this program in {@code differences.txt}. */
    static final String PROGRAM = "histories of records";

    /* Fewer histories would not show each listed difference. */
    private static final int HISTORIES = Math.max(600, Scale.of(600));

    private static final List<String> MODELS = List.of("customer", "album", "receipt", "shop", "shop", "shop");

    private final AnyRecords today = new RecordsHistoryProgram();
    private final Set<String> corrections = new TreeSet<>();

    static List<ReleasedVersion> releases() {
        return ReleasedVersion.live(ReleasedVersion.V0_4_0);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void histories_differOnlyInTheListedCorrections(ReleasedVersion release) throws IOException {
        AnyRecords released = release.start(AnyRecords.class, RecordsHistoryProgram.class);
        Assertions.assertAll(IntStream.range(0, HISTORIES).mapToObj(seed -> () -> compare(released, seed)));
        assertEquals(SameBehaviourTest.listedFor(release, PROGRAM), corrections);
    }

    /* A history ends where the two versions rightly store different changes. */
    private void compare(AnyRecords released, int seed) {
        String model = MODELS.get(seed % MODELS.size());
        List<RecordStep> history = RecordStep.history(model, new SplittableRandom(seed));
        released.begin(model);
        today.begin(model);
        Map<Integer, Map<String, String>> earlier = new HashMap<>();
        boolean[] findsAnother = new boolean[3];
        for (int index = 0; index < history.size(); index++) {
            RecordStep step = history.get(index);
            if (findsAnother[step.replica()] && step.action() != Action.RECEIVE && step.action() != Action.DELETE) {
                return;
            }
            Map<String, String> old = step.performOn(released);
            Map<String, String> now = step.performOn(today);
            RecordCorrections known = new RecordCorrections(model, history, step, old);
            Map<String, String> expected = known.corrected(earlier.getOrDefault(step.replica(), old), now);
            List<RecordStep> steps = history.subList(0, index + 1);
            assertEquals(
                    without(expected, now),
                    without(now, expected),
                    () -> "seed " + seed + ", " + model + " after " + steps);
            corrections.addAll(known.applied());
            if (known.applied().contains("update without a change")
                    || known.applied().contains("remainder after a write")) {
                return;
            }
            earlier.put(step.replica(), old);
            findsAnother[step.replica()] = Stream.of(without(old, now), without(now, old))
                    .flatMap(differing -> differing.keySet().stream())
                    .anyMatch(key -> key.startsWith("find"));
        }
    }

    private static Map<String, String> without(Map<String, String> shown, Map<String, String> other) {
        Map<String, String> rest = new TreeMap<>(shown);
        other.forEach(rest::remove);
        return rest;
    }
}
