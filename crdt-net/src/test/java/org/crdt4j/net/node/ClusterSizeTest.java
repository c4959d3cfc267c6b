// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of a change in clusters of many nodes, on virtual time, with the real replicas and protocols: how long it takes to
 * reach every node, and how many bytes that needs. Lost packets are retransmitted, as by TCP. {@code -Dcrdt4j.sizes=100,1000
 * -Dcrdt4j.losses=0,0.1,0.3} measures other sizes and loss rates, all rates one after the other in the same cluster. The table is written
 * to {@code target/cluster-sizes.md}.
 */
@Tag("long")
final class ClusterSizeTest {
    private static final List<Integer> SIZES = Arrays.stream(
                    System.getProperty("crdt4j.sizes", "50").split(","))
            .map(Integer::valueOf)
            .toList();
    private static final List<Double> LOSSES = Arrays.stream(
                    System.getProperty("crdt4j.losses", "0").split(","))
            .map(Double::valueOf)
            .toList();
    private static final long SEED = Long.getLong("crdt4j.seed", 1);
    private static final int CHANGES = 40;
    private static final int WARM_UP = 40;
    private static final int LOAD_SECONDS = 10;
    private static final int LOAD_PER_SECOND = 10;
    private static final int IDLE_SECONDS = 30;

    /** A replica that counts the arrivals of new changes, and the links over which they came. */
    private final class Counting extends WatchedReplica {
        private int hops;

        Counting(int port) {
            super(port);
        }

        @Override
        void grew() {
            arrivals++;
            hops = 1 + Objects.requireNonNull(Objects.requireNonNull(cluster).speaker).replica.hops;
            mostHops = Math.max(mostHops, hops);
        }
    }

    private record Row(
            int nodes,
            double loss,
            long medianMillis,
            long worstMillis,
            int hops,
            double bytesPerReceiver,
            double idle,
            double load) {

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "| %,d | %.0f %% | %,d ms | %,d ms | %d | %,.0f | %,.0f | %,.0f |",
                    nodes,
                    100 * loss,
                    medianMillis,
                    worstMillis,
                    hops,
                    idle,
                    load,
                    bytesPerReceiver);
        }
    }

    private @Nullable SimulatedCluster<Counting> cluster;
    private int arrivals;
    private int mostHops;
    private final SplittableRandom random = new SplittableRandom(SEED);

    private SimulatedCluster<Counting> cluster(int count) {
        SimulatedCluster<Counting> cluster = new SimulatedCluster<>(SEED, Counting::new);
        this.cluster = cluster;
        WatchedReplica.start(cluster, count, random);
        return cluster;
    }

    /** Makes a change on a random node, and runs until it has reached every node; returns how long that took. */
    private long spread(SimulatedCluster<Counting> cluster, int count) {
        SimulatedNode<Counting> node = cluster.nodes().get(random.nextInt(count));
        long start = cluster.now;
        arrivals = 1;
        mostHops = 0;
        node.replica.hops = 0;
        node.replica.replica.counter("changes").increment();
        boolean everywhere = cluster.runUntil(() -> arrivals >= count, Duration.ofMinutes(2));
        assertTrue(everywhere, () -> "after two minutes " + arrivals + " of " + count + " have it, seed " + SEED);
        long value = node.replica.replica.counter("changes").value();
        for (SimulatedNode<Counting> each : cluster.nodes()) {
            assertEquals(value, each.replica.replica.counter("changes").value(), "an arrival was counted twice");
        }
        return cluster.now - start;
    }

    private Row measure(SimulatedCluster<Counting> cluster, double loss) {
        int count = cluster.nodes().size();
        // Earlier changes have to reach every node first, because every arrival is counted.
        cluster.run(Duration.ofSeconds(30));
        cluster.resent = loss;
        for (int i = 0; i < WARM_UP; i++) {
            spread(cluster, count);
        }
        List<Long> times = new ArrayList<>();
        List<Integer> hops = new ArrayList<>();
        for (int i = 0; i < CHANGES; i++) {
            times.add(TimeUnit.NANOSECONDS.toMillis(spread(cluster, count)));
            hops.add(mostHops);
            cluster.run(Duration.ofMillis(300));
        }
        times.sort(null);
        hops.sort(null);
        cluster.run(Duration.ofSeconds(60));
        long bytes = cluster.bytes;
        cluster.run(Duration.ofSeconds(IDLE_SECONDS));
        double idle = (double) (cluster.bytes - bytes) / count / IDLE_SECONDS;
        bytes = cluster.bytes;
        for (int i = 0; i < LOAD_SECONDS * LOAD_PER_SECOND; i++) {
            cluster.nodes()
                    .get(random.nextInt(count))
                    .replica
                    .replica
                    .counter("changes")
                    .increment();
            cluster.run(Duration.ofMillis(1000 / LOAD_PER_SECOND));
        }
        double load = (double) (cluster.bytes - bytes) / count / LOAD_SECONDS;
        return new Row(
                count,
                loss,
                times.get(CHANGES / 2),
                times.get(CHANGES - 1),
                hops.get(CHANGES / 2),
                (load - idle) / LOAD_PER_SECOND,
                idle,
                load);
    }

    @Test
    void changes_areEverywhereSoon() throws IOException {
        List<String> table = new ArrayList<>(List.of(
                "| nodes | packets lost | everywhere, median | slowest of " + CHANGES
                        + " | over how many links | idle, bytes a node and second | with " + LOAD_PER_SECOND
                        + " changes a second | bytes a receiver and change |",
                "|--:|--:|--:|--:|--:|--:|--:|--:|"));
        for (int count : SIZES) {
            SimulatedCluster<Counting> cluster = cluster(count);
            for (double loss : LOSSES) {
                Row row = measure(cluster, loss);
                table.add(row.toString());
                System.out.println(row);
                if (loss == 0) {
                    assertTrue(row.worstMillis() <= 1_000, row::toString);
                    assertTrue(row.idle() <= 500, row::toString);
                }
            }
        }
        Path file = Path.of("target", "cluster-sizes.md");
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, table);
    }
}
