// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.ReplicatedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each recipe for a simulated day under faults, with and without a storage, and then under clocks that jump. The seed also chooses its durations. */
@Tag("simulation")
@Tag("scale-3")
final class RecipesSimulationTest {

    private static final List<Integer> LONGEST_STEPS = List.of(480, 120, 1200, 30); // seconds
    private static final int STEPS_WITH_JUMPS = 120;

    @TempDir
    Path directory;

    @Test
    @Tag("long")
    void presence() {
        simulate(List.of(true), step -> new PresenceJob(step.multipliedBy(3), PresenceJob::recipe));
    }

    @Test
    void presence_withAKeyForEachUser_failsTheSameChecks() {
        PresenceJob job = new PresenceJob(Duration.ofMinutes(10), PresenceJob::keyForEachUser);
        Cluster<?> cluster = new Cluster<>(0, false, job);
        AssertionError failure =
                assertThrows(AssertionError.class, () -> cluster.run(Duration.ofDays(1), Duration.ofMinutes(3)));
        assertTrue(failure.getMessage().matches("user-\\d+ (is|has stayed) connected, but .*"), failure::getMessage);
    }

    @Test
    void rateLimit() {
        simulate(List.of(false), step -> new RateLimitJob(step.multipliedBy(4), false));
    }

    @Test
    @Tag("long")
    void rateLimit_besidePodsWithTheOldClass() {
        simulate(List.of(true), step -> new RateLimitJob(step.multipliedBy(4), true));
    }

    @Test
    void registry() {
        simulate(List.of(false), step -> new RegistryJob(step.multipliedBy(3)));
    }

    @Test
    @Tag("long")
    void denyList() {
        simulate(List.of(false, true), step -> new DenyListJob(step.multipliedBy(20)));
    }

    @Test
    void denyList_keepsItsRevocations_whileOnePodAfterAnotherStartsWithAWrongClock() {
        Logger log = Logger.getLogger("org.crdt4j.replica");
        Level level = log.getLevel();
        log.setLevel(Level.SEVERE); // the pods warn of each other's times
        try {
            for (long seed : Scale.seeds(4)) {
                assertDoesNotThrow(() -> startWithWrongClocks(seed), "-Dcrdt4j.seed=" + seed);
            }
        } finally {
            log.setLevel(level);
        }
    }

    private static void startWithWrongClocks(long seed) {
        Cluster<DenyList> cluster = new Cluster<>(seed, seed % 4 != 3, new DenyListJob(Duration.ofHours(1)));
        List<Duration> errors = List.of(Duration.ofMinutes(20), Duration.ofHours(2), Duration.ofDays(300));
        for (int round = 0; round < 24; round++) {
            int pod = cluster.random.nextInt(3);
            Duration error = errors.get(cluster.random.nextInt(errors.size()));
            cluster.restart(pod, round % 2 == 0 ? error : error.negated());
            IntStream.range(0, 5).forEach(_ -> cluster.step(Duration.ofMinutes(1), false));
            cluster.restart(pod, Duration.ZERO);
            IntStream.range(0, 5).forEach(_ -> cluster.step(Duration.ofMinutes(1), false));
        }
        // A pod whose clock was behind has given its revocations a longer lease.
        IntStream.range(0, 2).forEach(_ -> cluster.step(Duration.ofDays(301), false));
        for (Cluster.Member<DenyList> member : cluster.members()) {
            assertTrue(member.replica.expiringMap("revoked").size() <= 2, "only the last step has left entries");
        }
    }

    @Test
    void featureFlags() {
        simulate(List.of(false), step -> new FlagsJob());
    }

    @Test
    @Tag("long")
    void leaderboard() {
        simulate(List.of(true), step -> new LeaderboardJob(step.multipliedBy(15)));
    }

    @Test
    @Tag("long")
    void leaderboard_levelsOffInAYearOfDailyDeployments() {
        for (boolean hasStorage : List.of(false, true)) {
            Cluster<?> cluster = new Cluster<>(0, hasStorage, new LeaderboardJob(Duration.ofDays(7)));
            List<Long> sizes = new ArrayList<>();
            for (int day = 1; day <= 365; day++) {
                cluster.deploy();
                IntStream.range(0, 3).forEach(pod -> cluster.step(Duration.ofHours(8), false));
                if (day == 270 || day == 365) {
                    sizes.add(cluster.storedBytes(directory.resolve("export")));
                }
            }
            System.out.println("bytes after 270 and 365 days, storage " + hasStorage + ": " + sizes);
            // A replica with a storage remembers its latest starts, which fill a fixed room in the first months.
            assertTrue(sizes.get(1) < sizes.get(0) * 1.1, sizes::toString);
        }
    }

    @Test
    @Tag("long")
    void sizeCheck_findsAJobThatLeavesTombstones() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> runAndMeasure(
                        new Cluster<>(0, false, new Cluster.Job<ReplicatedMap<Instant, Boolean>>() {
                            @Override
                            public ReplicatedMap<Instant, Boolean> start(
                                    Cluster.Member<ReplicatedMap<Instant, Boolean>> member) {
                                return member.replica.map("removed");
                            }

                            @Override
                            public void work(Cluster<ReplicatedMap<Instant, Boolean>> cluster) {
                                cluster.anyMember().job.remove(cluster.now());
                            }

                            @Override
                            public void check(
                                    Cluster<ReplicatedMap<Instant, Boolean>> cluster,
                                    Cluster.Member<ReplicatedMap<Instant, Boolean>> member) {
                                assertTrue(member.job.isEmpty());
                            }
                        }),
                        Duration.ofMinutes(4)));
        assertTrue(failure.getMessage().startsWith("the stored size grows"), failure::getMessage);
    }

    /* A full build runs each recipe both with and without a storage. The gate runs as few as have all faults. */
    private void simulate(List<Boolean> hasStorageInGate, Function<Duration, Cluster.Job<?>> jobs) {
        Set<String> faults = new TreeSet<>();
        for (long seed : Scale.seeds(4)) {
            Duration step = Duration.ofSeconds(LONGEST_STEPS.get(Math.floorMod(seed, LONGEST_STEPS.size())));
            for (boolean hasStorage : Scale.isFull() ? List.of(false, true) : hasStorageInGate) {
                String run = "-Dcrdt4j.seed=" + seed + ", storage " + hasStorage;
                Cluster<?> cluster = new Cluster<>(2 * seed + (hasStorage ? 1 : 0), hasStorage, jobs.apply(step));
                try {
                    System.out.println(run + ": stored bytes " + runAndMeasure(cluster, step));
                    runWithJumpingClocks(cluster, step);
                } catch (AssertionError | RuntimeException failure) {
                    throw new AssertionError(run + ", at " + cluster.now() + ": " + failure.getMessage(), failure);
                }
                faults.addAll(cluster.faults());
            }
        }
        if (!Scale.isReplay()) {
            assertEquals(Set.of("clock", "deployment", "heal", "jump", "kill", "partition", "shutdown"), faults);
        }
    }

    /* The pods warn of each other's times in every simulated minute. */
    private static void runWithJumpingClocks(Cluster<?> cluster, Duration longestStep) {
        Logger log = Logger.getLogger("org.crdt4j.replica");
        Level level = log.getLevel();
        log.setLevel(Level.SEVERE);
        try {
            cluster.letClocksJump();
            cluster.run(longestStep.multipliedBy(STEPS_WITH_JUMPS).dividedBy(2), longestStep);
        } finally {
            log.setLevel(level);
        }
    }

    /* Compares the last third of the run with the second. Each process may leave a few bytes for its replica ID. */
    private List<Long> runAndMeasure(Cluster<?> cluster, Duration step) {
        Duration time = Collections.max(List.of(Duration.ofDays(1), step.multipliedBy(180)));
        List<Long> sizes = new ArrayList<>();
        int startsAtHalf = 0;
        for (int sample = 1; sample <= 12; sample++) {
            cluster.run(time.dividedBy(12), step);
            sizes.add(cluster.storedBytes(directory.resolve("export")));
            startsAtHalf = sample == 6 ? cluster.starts() : startsAtHalf;
        }
        long before = Collections.max(sizes.subList(4, 8));
        long after = Collections.min(sizes.subList(10, 12));
        long allowed = before * 11 / 10 + 50L * (cluster.starts() - startsAtHalf);
        assertTrue(after <= allowed, () -> "the stored size grows: " + sizes + ", allowed " + allowed);
        return sizes;
    }
}
