// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.crdt4j.house.Scale;
import org.crdt4j.kafka.SimulatedTopic.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Readers are exact in random {@link TopicHistory histories}.
 *
 * <p>Three readers share a simulated topic, with crashes, shutdowns, two owners of a partition, retention and lost messages. A replica is
 * compared with the exact totals after each step, which must fail for three planted faults.
 */
@Tag("slow")
final class TopicHistoriesTest {

    private static void play(long[] seeds, boolean inSpaces, Fault fault) {
        for (long seed : seeds) {
            try (TopicHistory history = new TopicHistory(seed, inSpaces, fault)) {
                history.play();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure, failure);
            }
        }
    }

    @Test
    void replicas_countEachRecordOnce() {
        play(Scale.seeds(3, 100), false, Fault.NONE);
    }

    @Test
    @Tag("long")
    void spaces_countEachRecordOnce() {
        play(Scale.seeds(1, 20), true, Fault.NONE);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("long")
    void plantedFault_givesWrongTotals(Fault fault) {
        AssertionError caught = assertThrows(
                AssertionError.class, () -> play(LongStream.range(0, 30).toArray(), false, fault));
        assertTrue(caught.getMessage().contains("the totals of"), caught.getMessage());
    }
}
