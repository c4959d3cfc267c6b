// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import org.crdt4j.faults.FaultScenarios;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Tag;

/** The faults on the store in memory; crdt-jdbc runs them on a database. */
@Tag("slow")
final class FaultsInMemoryTest extends FaultScenarios {

    @Override
    protected Store newStore() {
        return new MemoryStore();
    }
}
