// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories of records give the same reads, JSON, events and exceptions on the jars of the last release as on today's classes, apart
 * from the {@link RecordCorrections} that {@code differences.txt} lists.
 */
@Tag("slow")
final class RecordHistoriesTest {

    /** The name of this program in {@code differences.txt}. */
    static final String PROGRAM = "histories of records";

    private static final int HISTORIES = Scale.of(12, 600);

    private static final List<String> MODELS = List.of("customer", "album", "receipt", "shop", "shop", "shop");

    private final AnyRecords today = new RecordsHistoryProgram();
    private final Set<String> corrections = new TreeSet<>();

    @Test
    void histories_differOnlyInTheListedCorrections() throws IOException {
        AnyRecords released = ReleasedVersion.last().start(AnyRecords.class, RecordsHistoryProgram.class);
        Set<String> listed = ListedDifferences.casesOf(PROGRAM);
        Assertions.assertAll(IntStream.range(0, HISTORIES).mapToObj(seed -> () -> compare(released, listed, seed)));

        // Only a full build has enough histories for each correction to occur.
        assertEquals(
                Scale.isFull()
                        ? listed
                        : listed.stream().filter(corrections::contains).collect(Collectors.toSet()),
                corrections);
    }

    /* A history ends at its first difference, since the two versions may then store different changes. */
    private void compare(AnyRecords released, Set<String> listed, int seed) {
        String model = MODELS.get(seed % MODELS.size());
        List<RecordStep> history = RecordStep.history(model, new SplittableRandom(seed));
        released.begin(model);
        today.begin(model);
        for (int index = 0; index < history.size(); index++) {
            Map<String, String> old = history.get(index).performOn(released);
            Map<String, String> now = history.get(index).performOn(today);
            if (!old.equals(now)) {
                List<RecordStep> steps = history.subList(0, index + 1);
                String correction = RecordCorrections.between(listed, model, steps, old, now)
                        .orElseThrow(() -> new AssertionError("seed " + seed + ", " + model + " after " + steps
                                + ": was " + without(old, now) + ", is " + without(now, old)));
                corrections.add(correction);
                return;
            }
        }
    }

    private static Map<String, String> without(Map<String, String> shown, Map<String, String> other) {
        Map<String, String> rest = new TreeMap<>(shown);
        other.forEach(rest::remove);
        return rest;
    }
}
