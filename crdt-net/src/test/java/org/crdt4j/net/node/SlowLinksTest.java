// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Reaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of a change on slow links, on virtual time, with the real replicas and protocols. Each pair of nodes has a constant
 * distance, and a message takes up to 2 ms more. {@code -Dcrdt4j.links=1000:20-150} measures another cluster, given as the number of nodes
 * and the range of one-way delays in milliseconds; the first test prints the figures.
 */
@Tag("slow")
final class SlowLinksTest {
    private static final long SEED = Long.getLong("crdt4j.seed", 1);
    private static final Duration BETWEEN_CHANGES = Duration.ofMillis(100);
    private static final int WARM_UP = Integer.getInteger("crdt4j.warmup", 100);
    private static final int CHANGES = Integer.getInteger("crdt4j.changes", 100);

    /** A change that is being spread. */
    private static final class Change {
        private final String name;
        private final long madeAt;
        private final long[] arrivedAfter;
        private int arrivals;

        Change(String name, long madeAt, int receivers) {
            this.name = name;
            this.madeAt = madeAt;
            arrivedAfter = new long[receivers];
        }

        private boolean isEverywhere() {
            return arrivals == arrivedAfter.length;
        }
    }

    /** A replica that records when changes arrive. */
    private final class Noting extends WatchedReplica {
        private final List<Change> expected = new ArrayList<>();

        Noting(int port) {
            super(port);
        }

        @Override
        void grew() {}

        /* An answer also brings changes, but they are not forwarded. */
        @Override
        public Reaction receive(byte[] message) {
            Reaction reaction = super.receive(message);
            expected.removeIf(this::hasCome);
            return reaction;
        }

        private boolean hasCome(Change change) {
            if (replica.counter(change.name).value() == 0) {
                return false;
            }
            change.arrivedAfter[change.arrivals++] = cluster.now - change.madeAt;
            return true;
        }
    }

    /** The measured figures. */
    private record Figures(
            int nodes,
            double messages,
            double pushes,
            long median,
            long worst,
            long receiverMedian,
            double idleFrames,
            double idleBytes) {

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%d nodes: %.1f messages a change, %.3f pushes a receiver, everywhere after %d ms in the median,"
                            + " %d ms at most, at a receiver %d ms; idle %.1f messages and %.0f bytes a node and second",
                    nodes,
                    messages,
                    pushes,
                    median,
                    worst,
                    receiverMedian,
                    idleFrames,
                    idleBytes);
        }
    }

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final SimulatedCluster<Noting> cluster = new SimulatedCluster<>(SEED, Noting::new);
    private int made;

    private void setDistances(long nearest, long farthest) {
        cluster.nearest = Duration.ofMillis(nearest);
        cluster.farthest = Duration.ofMillis(farthest);
        cluster.faults = cluster.faults.withDelays(100_000, 2_000_000);
    }

    private void start(int count, long nearest, long farthest) {
        setDistances(nearest, farthest);
        WatchedReplica.start(cluster, count, random);
    }

    /** Makes changes at regular intervals, each on a random node. */
    private List<Change> change(int count) {
        List<SimulatedNode<Noting>> nodes = cluster.nodes();
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Change change = new Change("change-" + made++, cluster.now, nodes.size() - 1);
            SimulatedNode<Noting> origin = nodes.get(random.nextInt(nodes.size()));
            nodes.stream().filter(node -> node != origin).forEach(node -> node.replica.expected.add(change));
            origin.replica.replica.counter(change.name).increment();
            changes.add(change);
            cluster.run(BETWEEN_CHANGES);
        }
        return changes;
    }

    private Figures measure(int count) {
        change(WARM_UP);
        long frames = cluster.frames;
        long pushes = cluster.pushes;
        List<Change> changes = change(CHANGES);
        double messages = cluster.frames - frames;
        double pushed = cluster.pushes - pushes;
        assertTrue(
                cluster.runUntil(() -> changes.stream().allMatch(Change::isEverywhere), Duration.ofMinutes(2)),
                () -> "after two minutes changes are missing, seed " + SEED);
        cluster.run(Duration.ofSeconds(60));
        frames = cluster.frames;
        long bytes = cluster.bytes;
        cluster.run(Duration.ofSeconds(30));
        double idleFrames = (cluster.frames - frames) / 30.0;
        long[] last = changes.stream()
                .mapToLong(change -> change.arrivedAfter[count - 2])
                .sorted()
                .toArray();
        long[] all = changes.stream()
                .flatMapToLong(change -> Arrays.stream(change.arrivedAfter))
                .sorted()
                .toArray();
        double idleMeanwhile = idleFrames * CHANGES * BETWEEN_CHANGES.toMillis() / 1000;
        return new Figures(
                count,
                (messages - idleMeanwhile) / CHANGES,
                pushed / CHANGES / (count - 1),
                TimeUnit.NANOSECONDS.toMillis(last[last.length / 2]),
                TimeUnit.NANOSECONDS.toMillis(last[last.length - 1]),
                TimeUnit.NANOSECONDS.toMillis(all[all.length / 2]),
                idleFrames / count,
                (cluster.bytes - bytes) / 30.0 / count);
    }

    @Test
    @Tag("long")
    void changes_areEverywhereSoonThoughLinksAreSlow() {
        List<Integer> measured = Pattern.compile("[:-]")
                .splitAsStream(System.getProperty("crdt4j.links", "25:100-100"))
                .map(Integer::valueOf)
                .toList();
        int count = measured.get(0);
        start(count, measured.get(1), measured.get(2));
        Figures figures = measure(count);
        System.out.println(figures);
        assertTrue(figures.pushes() <= 1.3, figures::toString);
        assertTrue(figures.idleFrames() <= 17, figures::toString);
        if (count <= 33) {
            assertTrue(figures.messages() < count, figures::toString);
            assertTrue(figures.median() < 200 && figures.worst() < 600, figures::toString);
        }
    }

    @Test
    @Tag("long")
    void largeCluster_hasATreeThoughLinksAreSlow() {
        start(60, 20, 150);
        Figures figures = measure(60);
        assertTrue(figures.pushes() <= 1.1, figures::toString);
        assertTrue(figures.worst() < 1000, figures::toString);
        assertTrue(figures.idleFrames() <= 7, figures::toString);
    }

    /* A node drops a request while the missing changes may be in transit. It must not take that request for the beginning of an answer. */
    @Test
    void requestsThatCross_areRepeatedBeforeAnAnswerWouldTimeOut() {
        for (long seed : Scale.seeds(60, 400)) {
            long millis = millisToRepairLostPushes(seed);
            assertTrue(millis < NodeTimers.standard().silence().toMillis(), millis + " ms, seed " + seed);
        }
    }

    private long millisToRepairLostPushes(long seed) {
        SplittableRandom choice = new SplittableRandom(seed);
        SimulatedCluster<Noting> pair = new SimulatedCluster<>(seed, Noting::new);
        pair.farthest = Duration.ofMillis(choice.nextInt(50, 500));
        pair.nearest = pair.farthest;
        List<SimulatedNode<Noting>> nodes = pair.mesh(2);
        pair.run(Duration.ofSeconds(5));
        nodes.getFirst().side = 1;
        nodes.forEach(node -> node.replica.replica.counter("sold").increment());
        pair.run(pair.farthest.plusMillis(10));
        pair.heal();
        int rounds = choice.nextInt(1, 12);
        for (int round = 0; round < rounds; round++) {
            nodes.forEach(node -> node.replica.replica.counter("sold").increment());
            pair.run(Duration.ofMillis(choice.nextInt(400)));
        }
        long lastChange = pair.now;
        pair.runUntil(
                () -> nodes.stream()
                        .allMatch(node -> node.replica.replica.counter("sold").value() == 2 + 2 * rounds),
                Duration.ofMinutes(1));
        return TimeUnit.NANOSECONDS.toMillis(pair.now - lastChange);
    }

    /* The links are still being opened, while changes continue. */
    @Test
    void changesBeforeTheFirstLink_areEverywhereSoon() {
        setDistances(100, 100);
        cluster.mesh(25);
        List<Change> changes = change(30);
        cluster.run(Duration.ofSeconds(1));
        for (Change change : changes) {
            long worst = Arrays.stream(change.arrivedAfter).max().orElseThrow();
            assertTrue(
                    change.isEverywhere() && worst < 600_000_000,
                    () -> change.name + ": " + worst + " ns, seed " + SEED);
        }
    }
}
