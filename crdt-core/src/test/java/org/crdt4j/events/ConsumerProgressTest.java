// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ConsumerProgressTest {
    private static final Instant NINE = Instant.parse("2026-03-02T09:00:00Z");
    private static final List<String> NODES = List.of("eu", "us");
    private static final Lateness HOUR = Lateness.of(Duration.ofHours(1));

    private Instant now = NINE;
    private final Replica eu = Replica.builder("eu").time(() -> now).open();
    private final Replica us = Replica.builder("us").time(() -> now).open();
    private final ConsumerProgress here = ConsumerProgress.of(eu, "consumed", NODES);
    private final ConsumerProgress there = ConsumerProgress.of(us, "consumed", NODES);

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    private Instant catchUp(List<String> names) {
        assertEquals(NODES, names);
        us.deltasSince(eu.version()).forEach(eu::receive);
        return now;
    }

    private void reachThere() {
        there.reached(now);
        there.completeAsOf(_ -> Instant.EPOCH);
    }

    @Test
    void time_isThatOfTheSlowestConsumer_andCountsOnlyAfterAFurtherCatchUp() {
        reachThere();
        now = NINE.plusSeconds(600);
        here.reached(now);

        assertEquals(Instant.EPOCH, here.completeAsOf(this::catchUp));
        assertEquals(NINE, here.completeAsOf(this::catchUp));
    }

    @Test
    void time_standsStillWhileTheCatchUpFails() {
        here.reached(now);
        reachThere();
        catchUp(NODES);
        assertEquals(NINE, here.completeAsOf(this::catchUp));
        now = NINE.plusSeconds(600);
        here.reached(now);
        reachThere();
        catchUp(NODES);

        assertEquals(NINE, here.completeAsOf(_ -> now.minusMillis(1)));
        assertEquals(now, here.completeAsOf(this::catchUp));
    }

    @Test
    void lateness_growsWithTheBacklog_alsoAfterARestart() {
        here.reached(now);
        here.completeAsOf(this::catchUp);
        assertEquals(HOUR, here.extend(HOUR));

        now = NINE.plus(Duration.ofHours(5));

        assertEquals(Lateness.of(Duration.ofHours(6)), here.extend(HOUR));
        assertEquals(
                here.extend(HOUR), ConsumerProgress.of(eu, "consumed", NODES).extend(HOUR));
        here.reached(now.plusSeconds(1));
        assertEquals(HOUR, here.extend(HOUR));
    }

    @Test
    void listWithoutThisNode_orWithANameTwice_isRefused() {
        assertThrows(IllegalArgumentException.class, () -> ConsumerProgress.of(eu, "consumed", List.of("us")));
        assertThrows(IllegalArgumentException.class, () -> ConsumerProgress.of(eu, "consumed", List.of("eu", "eu")));
    }
}
