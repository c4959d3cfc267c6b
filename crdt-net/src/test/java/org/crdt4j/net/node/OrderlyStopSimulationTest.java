// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.StopSchedule.Deployment;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the laws of {@link StopSchedule}. Replay one schedule with {@code -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale}. */
@Tag("slow")
@Tag("simulation")
@Tag("scale-10")
final class OrderlyStopSimulationTest {

    @ParameterizedTest
    @EnumSource
    void nodesThatStopInOrder_loseNothing(Deployment deployment) {
        long[] seeds = Scale.seeds(1, deployment == Deployment.ABOVE_THE_MESH ? 8 : 40);
        List<String> failures = LongStream.of(seeds)
                .mapToObj(seed -> failureOf(seed, deployment, true))
                .flatMap(Optional::stream)
                .toList();
        assertEquals(List.of(), failures);
    }

    static Stream<Deployment> deploymentsWithAFault() {
        return Stream.of(Deployment.values()).limit(Scale.isFull() ? Long.MAX_VALUE : 2);
    }

    @ParameterizedTest
    @MethodSource("deploymentsWithAFault")
    @Tag("long")
    void nodesThatOnlySendTheirQueues_breakTheLaw(Deployment deployment) {
        assertTrue(LongStream.range(0, 10)
                .anyMatch(seed -> failureOf(seed, deployment, false).orElse("").contains("changes were lost")));
    }

    /* Few schedules let two nodes choose their heirs just after the last one has begun to stop. */
    @Test
    void nodesWithOutdatedPaths_doNotNameEachOtherAsHeirs() {
        assertEquals(Optional.empty(), failureOf(52, Deployment.STORAGE_LAST, true));
    }

    /* A slow link makes all distances count up in step, and those of the nodes with a storage reach the limit first. */
    @Test
    void nodeWithAStorage_waitsForTheRightsOfAPeerThatStillSeesAPath() {
        assertEquals(Optional.empty(), failureOf(10_564_571, Deployment.STORAGE_LAST, true));
    }

    @Test
    void heirWhoseOnlyPeerHasJustNamedIt_handsOverToTheNodeBehindThatPeer() throws InterruptedException {
        for (int seed = 0; seed < 20; seed++) {
            var cluster = new SimulatedCluster<>(
                    seed,
                    port -> new Participant.Real(Replica.builder("pod")
                            .parts()
                            .id(ReplicaId.of(port))
                            .random(new Random(port))
                            .open()));
            cluster.nearest = Duration.ofMillis(50);
            cluster.farthest = cluster.nearest;
            var nodes = cluster.chain(3);
            nodes.forEach(node -> node.replica.replica().boundedCounter("seats").increment(10));
            cluster.run(Duration.ofSeconds(10));
            var middle = nodes.get(1);
            middle.stop(true);
            assertTrue(cluster.runUntil(() -> !middle.replica.id().equals(ReplicaId.of(2)), Duration.ofSeconds(10)));
            nodes.get(0).stop(true);
            cluster.run(Duration.ofSeconds(30));
            assertTrue(
                    nodes.get(2).replica.replica().boundedCounter("seats").requestRights(30, Duration.ZERO),
                    "seed " + seed);
        }
    }

    private static Optional<String> failureOf(long seed, Deployment deployment, boolean handsOver) {
        try {
            StopSchedule.run(seed, deployment, handsOver);
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(deployment + " with seed " + seed + ": " + broken.getMessage());
        } catch (RuntimeException defect) {
            throw new AssertionError(deployment + " with seed " + seed, defect);
        }
    }
}
