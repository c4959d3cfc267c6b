// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LockAssertionsTest {

    @Test
    void guardedParts_acceptOnlyTheHolderOfTheLock() {
        ReplicaWiring wiring = new ReplicaWiring(Replica.builder("eu"));
        List<Runnable> steps = List.of(
                () -> wiring.updates.update(wiring.lookup.begin(), draft -> {}),
                () -> wiring.journal.append(() -> new byte[1]),
                wiring.journal::writeSnapshot,
                wiring.upkeep::onTick,
                wiring.objects::finishUpdate,
                wiring::protocol);
        for (Runnable step : steps) {
            assertThrows(AssertionError.class, step::run);
            wiring.lock.run(step);
        }
    }
}
