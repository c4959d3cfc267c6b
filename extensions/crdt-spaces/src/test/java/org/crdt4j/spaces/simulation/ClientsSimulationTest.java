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
import java.util.stream.LongStream;
import org.crdt4j.house.Scale;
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
 * an upload rule, {@code initialize}, {@code timeToLive}, {@code forgetAfter}, and {@link Tables} with an index and live pages.
 */
@Tag("slow")
@Tag("simulation")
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
        long[] stories = storiesOf(seeds, 7, 8, 12);
        Map<String, Integer> counts = tell(stories, false);
        if (!seeds.areChosen()) {
            assertTrue(counts.get("promises kept") > 10 * stories.length, "the model has excused nearly all");
            assertTrue(counts.get("frames with words") > 10 * stories.length, "the guard cannot read the frames");
            assertTrue(counts.getOrDefault("slices of large transactions", 0) > 0, "no transaction exceeds a message");
            assertTrue(counts.getOrDefault("shutdowns with unconfirmed changes", 0) > 0, "no shutdown has work to do");
            assertTrue(counts.getOrDefault("copies kept without access", 0) > 0, "no restore loses a right");
            assertTrue(counts.getOrDefault("records in indexes", 0) > 0, "no story has a table");
            assertTrue(counts.getOrDefault("live pages", 0) > 0, "no story has a live page");
        }
    }

    @Test
    @Tag("long")
    void afterARestoreWithTheOldIdentities_allConverge() throws IOException {
        Seeds seeds = Seeds.orScaled(30);
        Map<String, Integer> counts = tell(storiesOf(seeds, 1, 3), true);
        if (!seeds.areChosen()) {
            assertTrue(counts.getOrDefault("restores that a server has noticed", 0) > 0, "no restore needs a server");
        }
    }

    /* Short of a full build, a test has only a few seeds. Each kind of event that it expects occurs in two of them. */
    private static long[] storiesOf(Seeds seeds, long... quick) {
        return Scale.isFull() || seeds.areChosen()
                ? LongStream.rangeClosed(seeds.first(), seeds.last()).toArray()
                : quick;
    }

    /* Returns how often each kind of event has happened. */
    private static Map<String, Integer> tell(long[] stories, boolean isAboutRestores) throws IOException {
        Map<String, Integer> counts = new TreeMap<>();
        List<String> failures = new ArrayList<>();
        for (long seed : stories) {
            SplittableRandom random = new SplittableRandom(seed);
            Options options = new Options(new SplittableRandom(~seed));
            try (World world = new World(random.nextLong(), counts, options)) {
                try {
                    new Story(world, options, random, isAboutRestores).tell(STEPS);
                } catch (AssertionError | RuntimeException failure) {
                    failures.add("-Dcrdt4j.seed=" + seed + ": " + failure);
                    Files.write(Files.createDirectories(TRACES).resolve(seed + ".txt"), world.trace());
                    if (stories.length == 1) {
                        throw failure;
                    }
                }
            }
        }
        System.out.println(stories.length + " stories from seed " + stories[0] + ": " + counts);
        failures.forEach(System.out::println);
        assertEquals(0, failures.size(), () -> "stories failed, the first with " + failures.get(0));
        return counts;
    }
}
