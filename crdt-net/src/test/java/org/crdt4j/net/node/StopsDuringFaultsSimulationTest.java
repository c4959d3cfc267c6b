// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes without a storage stop in order at random moments, while others are killed or replaced and the network is split. In the end each write is
 * at the nodes that run, unless a node that had it was killed or has reported remaining changes. Replay with {@code -Dcrdt4j.seed=SEED}.
 */
@Tag("slow")
@Tag("simulation")
final class StopsDuringFaultsSimulationTest {

    @Test
    void everyWrite_isHandedOver_orItsLossIsReported() {
        List<String> failures = new ArrayList<>();
        for (long seed : Scale.seeds(5, 50)) {
            Story story = new Story(seed);
            Set<String> lost = story.lostSilently();
            if (!lost.isEmpty()) {
                failures.add("seed " + seed + " loses " + lost);
            }
        }
        assertEquals(List.of(), failures);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lastTwoHoldersThatStopDuringAPartition_bothReportTheWrite(boolean forGood) {
        Story story = new Story(0);
        story.cluster.faults = Faults.none();
        List.copyOf(story.running).stream().skip(2).forEach(story::stop);
        story.write(story.running.get(0));
        story.cluster.run(Duration.ofSeconds(10));
        List<SimulatedNode<Participant.Real>> holders = List.copyOf(story.running);
        for (SimulatedNode<Participant.Real> node : holders) {
            node.outage(Duration.ofMinutes(1));
            story.stop(node, forGood);
        }
        assertEquals(Set.of(), story.end());
        holders.forEach(node -> assertTrue(node.remaining > 0, node.address + " has reported nothing"));
    }

    private static final class Story {
        private final SplittableRandom random;
        private final SimulatedCluster<Participant.Real> cluster;
        private final List<SimulatedNode<Participant.Real>> running = new ArrayList<>();
        private final Set<String> written = new TreeSet<>();

        /** What a node had when it was killed, or when it reported remaining changes. */
        private final Set<String> excused = new TreeSet<>();

        Story(long seed) {
            random = new SplittableRandom(seed);
            cluster = new SimulatedCluster<>(random.nextLong(), this::open);
            for (int left = 2 + random.nextInt(4); left > 0; left--) {
                start();
            }
            cluster.run(Duration.ofSeconds(10));
            cluster.faults = Faults.draw(random);
        }

        private Participant.Real open(int port) {
            return new Participant.Real(Replica.builder("pod-" + port)
                    .parts()
                    .id(ReplicaId.of(port))
                    .time(() -> Instant.ofEpochMilli(1_700_000_000_000L + cluster.now / 1_000_000))
                    .ticker(() -> cluster.now)
                    .random(random.split())
                    .open());
        }

        private void start() {
            int[] seeds = running.stream().mapToInt(node -> node.address.port()).toArray();
            var node = cluster.add(cluster.nodes().size() + 1, seeds);
            node.listeners.add(new Successions(node.replica.replica()));
            running.add(node);
        }

        Set<String> lostSilently() {
            for (int step = 0; step < 30; step++) {
                step(running.get(random.nextInt(running.size())));
                cluster.run(Duration.ofMillis(random.nextInt(random.nextInt(5) == 0 ? 10_000 : 200)));
            }
            return end();
        }

        /* Returns the writes that are lost without a kill or a report. */
        private Set<String> end() {
            cluster.run(NodeTimers.standard().close().plusSeconds(1));
            cluster.nodes().forEach(node -> assertEquals(running.contains(node), node.up, node.address + " runs"));
            Set<String> lost = new TreeSet<>(written);
            lost.removeAll(excused);
            running.forEach(node -> lost.removeAll(orders(node)));
            return lost;
        }

        private void step(SimulatedNode<Participant.Real> node) {
            switch (random.nextInt(12)) {
                case 0 -> cluster.nodes().forEach(each -> each.side = random.nextInt(2));
                case 1 -> cluster.cutOrHeal(node, running.get(random.nextInt(running.size())));
                case 2 -> node.slow = !node.slow;
                case 3 -> cluster.heal();
                case 4 -> {
                    excused.addAll(orders(node));
                    node.crash();
                    running.remove(node);
                    start();
                }
                case 5, 6 -> {
                    if (random.nextBoolean()) {
                        write(node);
                    }
                    stop(node);
                    start();
                }
                default -> write(node);
            }
        }

        private void stop(SimulatedNode<Participant.Real> node) {
            stop(node, random.nextBoolean());
        }

        private void stop(SimulatedNode<Participant.Real> node, boolean forGood) {
            node.beforeFarewell = () -> {
                if (node.remaining > 0) {
                    excused.addAll(orders(node));
                }
            };
            node.stop(forGood);
            running.remove(node);
        }

        private void write(SimulatedNode<Participant.Real> node) {
            String order = "order " + written.size();
            node.replica.replica().<String>set("orders").add(order);
            written.add(order);
        }
    }

    private static Set<String> orders(SimulatedNode<Participant.Real> node) {
        return node.replica.replica().<String>set("orders").snapshot();
    }
}
