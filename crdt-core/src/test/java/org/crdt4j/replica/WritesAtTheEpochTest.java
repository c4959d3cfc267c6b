// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An application writes a default with the earliest time, so that every other write wins against it. */
final class WritesAtTheEpochTest {

    @Test
    void write_isKept_andLosesToAnyLaterOne() {
        Replica eu = Replica.builder("eu").open();
        Replica us = Replica.builder("us").open();
        us.map("stock").put("milk", 5, Instant.ofEpochMilli(1));
        eu.map("stock").put("tea", 0, Instant.EPOCH);
        eu.update(tx -> tx.map("stock").put("milk", 0, Instant.EPOCH));
        eu.register("state").assign("open", Instant.EPOCH);
        Talk.among(eu, us);
        for (Replica replica : List.of(eu, us)) {
            assertEquals(Map.of("tea", 0, "milk", 5), replica.map("stock").snapshot());
            assertEquals(Optional.of("open"), replica.plainValue("state"));
        }
    }
}
