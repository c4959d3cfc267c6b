// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real replicas and protocols on virtual time: loss, delay, partitions, new nodes. A failure names the seed. */
@Tag("simulation")
final class ReplicaSimulationTest {
    private static final long[] SEEDS = Scale.seeds(1, 15);

    private static SimulatedCluster<Participant.Real> cluster(long seed) {
        return new SimulatedCluster<>(
                seed,
                port -> new Participant.Real(Replica.builder("site-" + port)
                        .parts()
                        .id(ReplicaId.of(port))
                        .time(() -> Instant.EPOCH)
                        .retention(Duration.ZERO)
                        .open()));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3})
    void replicas_agreeInTheEnd(double loss) {
        for (long seed : SEEDS) {
            var cluster = cluster(seed);
            cluster.faults = cluster.faults.withLoss(loss);
            SplittableRandom random = new SplittableRandom(seed);
            var nodes = random.nextBoolean() ? cluster.mesh(4) : cluster.chain(4);
            for (int phase = 0; phase < 4; phase++) {
                for (var node : nodes) {
                    node.side = random.nextInt(2);
                }
                for (int i = 0; i < 25; i++) {
                    update(nodes.get(random.nextInt(nodes.size())).replica.replica(), random);
                    cluster.run(Duration.ofMillis(random.nextInt(600)));
                }
            }
            nodes.forEach(node -> node.side = 0);
            nodes.add(cluster.add(9, 2));
            assertTrue(cluster.runUntil(() -> agree(nodes), Duration.ofMinutes(5)), "seed " + seed);
            assertSame(nodes, seed);
        }
    }

    /** The bound is for the usual case, so the seeds are fixed. About one in a hundred, such as 1000022, is slower while its link is new. */
    @Test
    void changeAfterALostOne_isThereLongBeforeTheNextRound() {
        long slowest = 0;
        for (long seed = 0; seed < Scale.of(2, 15); seed++) {
            var cluster = cluster(seed);
            var from = cluster.add(1);
            var to = cluster.add(2, 1);
            from.replica.replica().set("tags").add("first");
            assertTrue(
                    cluster.runUntil(() -> agree(List.of(from, to)), Duration.ofSeconds(5)), "no link, seed " + seed);
            cluster.run(Duration.ofMillis(cluster.random.nextInt(5000)));
            cluster.cutOrHeal(from, to);
            from.replica.replica().set("tags").add("lost");
            cluster.run(Duration.ofMillis(25));
            cluster.cutOrHeal(from, to);
            from.replica.replica().set("tags").add("next");
            long since = cluster.now;
            assertTrue(cluster.runUntil(() -> agree(List.of(from, to)), Duration.ofSeconds(5)), "seed " + seed);
            slowest = Math.max(slowest, cluster.now - since);
        }
        assertTrue(slowest < 150_000_000, "a pause of 40 ms and five ways of 20, but it took " + slowest + " ns");
    }

    @Test
    void nodeThatWasAway_getsWhatItMissedFromOne() {
        for (long seed : Scale.seeds(3)) {
            var cluster = cluster(seed);
            var nodes = cluster.mesh(8);
            assertTrue(cluster.runUntil(() -> agree(nodes), Duration.ofSeconds(5)), "seed " + seed);
            var away = nodes.get(0);
            away.side = 1;
            cluster.run(Duration.ofSeconds(30));
            for (int i = 0; i < 2_000; i++) {
                nodes.get(1 + i % 7).replica.replica().set("tags").add("tag-" + i);
            }
            cluster.run(Duration.ofSeconds(5));
            long once = nodes.get(1).replica.replica().deltasSince(VersionVector.empty()).stream()
                    .mapToLong(message -> message.length)
                    .sum();
            long before = cluster.bytes;
            away.side = 0;
            assertTrue(cluster.runUntil(() -> agree(nodes), Duration.ofMinutes(1)), "seed " + seed);
            cluster.run(Duration.ofMillis(200));
            long sent = cluster.bytes - before;
            assertTrue(sent < 2 * once, () -> sent + " bytes to bring " + once);
        }
    }

    private static void update(Replica replica, SplittableRandom random) {
        int choice = random.nextInt(6);
        if (choice == 0) {
            replica.counter("stock").increment(random.nextInt(-9, 10));
        } else if (choice == 1) {
            replica.<String>set("tags").remove("tag-" + random.nextInt(8));
        } else if (choice == 2) {
            replica.<String, Integer>map("prices").put("sku-" + random.nextInt(5), random.nextInt(100));
        } else if (choice == 3) {
            replica.<String>set("short-lived-" + random.nextInt(3)).add("x");
        } else if (choice == 4) {
            replica.<String>set("short-lived-" + random.nextInt(3)).delete();
        } else {
            replica.<String>set("tags").add("tag-" + random.nextInt(8));
        }
    }

    private static boolean agree(List<SimulatedNode<Participant.Real>> nodes) {
        Replica first = nodes.get(0).replica.replica();
        return nodes.stream().allMatch(node -> node.replica.replica().version().equals(first.version()));
    }

    private static void assertSame(List<SimulatedNode<Participant.Real>> nodes, long seed) {
        Replica first = nodes.get(0).replica.replica();
        for (var node : nodes) {
            Replica replica = node.replica.replica();
            assertEquals(
                    first.counter("stock").value(), replica.counter("stock").value(), "seed " + seed);
            assertEquals(first.set("tags").snapshot(), replica.set("tags").snapshot(), "seed " + seed);
            assertEquals(first.map("prices").snapshot(), replica.map("prices").snapshot(), "seed " + seed);
            for (int i = 0; i < 3; i++) {
                String name = "short-lived-" + i;
                assertEquals(first.set(name).snapshot(), replica.set(name).snapshot(), "seed " + seed);
            }
            assertEquals(0, replica.stats().divergences(), "seed " + seed);
        }
    }
}
