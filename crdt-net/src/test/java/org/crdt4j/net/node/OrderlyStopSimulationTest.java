// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.StopSchedule.Deployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the laws of {@link StopSchedule}. Replay one schedule with {@code -Dcrdt4j.seed=SEED}; run more with {@code -Dcrdt4j.scale}. */
@Tag("slow")
final class OrderlyStopSimulationTest {

    @ParameterizedTest
    @EnumSource
    void nodesThatStopInOrder_loseNothing(Deployment deployment) {
        Long only = Long.getLong("crdt4j.seed");
        long schedules = Scale.of(deployment == Deployment.ABOVE_THE_MESH ? 8 : 40);
        List<String> failures = (only == null ? LongStream.range(0, schedules) : LongStream.of(only))
                .mapToObj(seed -> failureOf(seed, deployment, true))
                .flatMap(Optional::stream)
                .toList();
        assertEquals(List.of(), failures);
    }

    @ParameterizedTest
    @EnumSource
    void nodesThatOnlySendTheirQueues_breakTheLaw(Deployment deployment) {
        assertTrue(LongStream.range(0, 10)
                .anyMatch(seed -> failureOf(seed, deployment, false).orElse("").contains("changes were lost")));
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
