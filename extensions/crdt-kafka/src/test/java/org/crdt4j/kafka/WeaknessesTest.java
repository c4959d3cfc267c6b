// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.junit.jupiter.api.Test;

/** Several weak settings at once, which the single broker of {@link RefusalsTest} cannot have. */
final class WeaknessesTest {

    private static final List<String> WEAKNESSES = List.of(
            "shop.changes: set retention.ms=-1",
            "shop.changes: give it a replication factor of 3",
            "shop.states: set min.insync.replicas=2");

    @Test
    void theRefusalNamesAllWeaknesses_andThenTheWayToAcceptThem() {
        KafkaObjectsException refusal =
                assertThrows(KafkaObjectsException.class, () -> Engine.checkWeaknesses(WEAKNESSES, true));

        assertEquals(Reason.WRONG_TOPIC, refusal.reason());
        assertEquals(
                "shop.changes: set retention.ms=-1; shop.changes: give it a replication factor of 3;"
                        + " shop.states: set min.insync.replicas=2, or take the risk with acceptWeakTopics()",
                refusal.getMessage());
    }

    @Test
    void acceptedWeaknessesAreNotRefused() {
        assertDoesNotThrow(() -> Engine.checkWeaknesses(WEAKNESSES, false));
    }
}
