// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import org.crdt4j.faults.FaultScenarios;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The faults of spaces on PostgreSQL. */
@Tag("slow")
final class SpacesOnPostgresTest extends FaultScenarios {

    private static final Fixtures FIXTURES = new Fixtures();

    @BeforeAll
    static void assumePostgres() {
        Fixtures.assumePostgres();
    }

    @AfterAll
    static void closePools() {
        FIXTURES.close();
    }

    @Override
    protected Store newStore() {
        return FIXTURES.listening(PostgresCluster.shared().newSchema());
    }
}
