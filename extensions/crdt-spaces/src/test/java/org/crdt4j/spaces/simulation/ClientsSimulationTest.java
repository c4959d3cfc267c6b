// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients, servers and their stores on virtual time, against a {@link Model}. {@link Seeds} selects stories, and one that fails leaves its trace in {@code target/simulation}. The seed
 * decides what happens when; keys and identities are drawn by the product, so a rare failure may need some runs.
 *
 * <p>Two servers and three clients meet lost frames, killed and closed processes, changed rights and dates, deletions and restores, also with the old
 * replica IDs or with lost rights. Nothing confirmed may be lost, no removal may be undone, and no frame may exceed the rights of its user. A seed also draws
 * an upload rule, {@code initialize}, {@code timeToLive} and {@code forgetAfter}.
 */
@Tag("slow")
final class ClientsSimulationTest {

    private static final int STEPS = 120;
    private static final Path TRACES = Path.of("target", "simulation");

    private final Logger log = Logger.getLogger("org.crdt4j");
    private final Level level = log.getLevel();

    @BeforeEach
    void silenceTheMishaps() {
        log.setLevel(Long.getLong("crdt4j.seed") == null ? Level.OFF : level);
    }

    @AfterEach
    void restoreTheLog() {
        log.setLevel(level);
    }

    @Test
    void nothingConfirmedIsLost_allConverge_andNobodyGetsWhatIsNotTheirs() throws IOException {
        Seeds seeds = Seeds.orScaled(60);
        int stories = seeds.count();
        Map<String, Integer> counts = tell(seeds, false);
        if (!seeds.areChosen()) {
            assertTrue(counts.get("promises kept") > 10 * stories, "the model has excused nearly all");
            assertTrue(counts.get("frames with words") > 10 * stories, "the guard cannot read the frames");
            assertTrue(counts.getOrDefault("slices of large transactions", 0) > 0, "no transaction exceeds a message");
            assertTrue(counts.getOrDefault("shutdowns with unconfirmed changes", 0) > 0, "no shutdown has work to do");
            assertTrue(counts.getOrDefault("copies kept without access", 0) > 0, "no restore loses a right");
        }
    }

    @Test
    void afterARestoreWithTheOldIdentities_allConverge() throws IOException {
        Seeds seeds = Seeds.orScaled(30);
        Map<String, Integer> counts = tell(seeds, true);
        if (!seeds.areChosen()) {
            assertTrue(counts.getOrDefault("restores that a server has noticed", 0) > 0, "no restore needs a server");
        }
    }

    /* Returns how often each kind of event has happened. */
    private static Map<String, Integer> tell(Seeds seeds, boolean isAboutRestores) throws IOException {
        long first = seeds.first();
        int stories = seeds.count();
        Map<String, Integer> counts = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + stories; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Options options = new Options(new SplittableRandom(~seed));
            try (World world = new World(random.nextLong(), counts, options)) {
                try {
                    new Story(world, options, random, isAboutRestores).tell(STEPS);
                } catch (AssertionError | RuntimeException failure) {
                    failures.add("-Dcrdt4j.seed=" + seed + ": " + failure);
                    Files.write(Files.createDirectories(TRACES).resolve(seed + ".txt"), world.trace());
                    if (seeds.isSingle()) {
                        throw failure;
                    }
                }
            }
        }
        System.out.println(stories + " stories from seed " + first + ": " + counts);
        failures.forEach(System.out::println);
        assertEquals(0, failures.size(), () -> "stories failed, the first with " + failures.get(0));
        return counts;
    }
}
