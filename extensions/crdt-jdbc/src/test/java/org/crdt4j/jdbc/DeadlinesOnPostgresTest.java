// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import org.crdt4j.faults.DeadlineScenarios;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The expiry of unopened spaces on PostgreSQL, with a pool of two connections. */
@Tag("slow")
final class DeadlinesOnPostgresTest extends DeadlineScenarios {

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
        String url = PostgresCluster.shared().newSchema();
        return JdbcStore.of(FIXTURES.pool(url, config -> config.setMaximumPoolSize(2)), Fixtures.source(url))
                .createSchema();
    }
}
