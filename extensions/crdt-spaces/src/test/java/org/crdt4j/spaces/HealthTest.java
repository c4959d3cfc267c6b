// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HealthTest {
    private final Processes processes = new Processes(new MemoryStore());

    @AfterEach
    void close() {
        processes.close();
    }

    @Test
    void commitThatNeitherEndsNorFails_isNotStoring() {
        Processes.Running one = processes.start(builder -> builder.lease(Duration.ofSeconds(1)));
        Line.Held renewal = one.line().holdBefore("append");
        renewal.awaitArrival();

        until(() -> !one.spaces().stats().isStoring());
        assertEquals(0, one.spaces().stats().failures());

        renewal.resume();
        until(() -> one.spaces().stats().isStoring());
    }

    @Test
    void closedSpaces_areNotStoring() {
        Spaces spaces = processes.start().spaces();
        assertTrue(spaces.stats().isStoring());
        spaces.close();
        assertFalse(spaces.stats().isStoring());
    }
}
