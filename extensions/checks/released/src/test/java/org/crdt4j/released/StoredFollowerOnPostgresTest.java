// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.function.Consumer;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;

/**
 * The jars of 0.4.0 write the tables during the test. A recorded dump cannot stand for an upgrade: the store recognises another cluster as
 * a restore, and then reports every space again.
 */
@Tag("older")
final class StoredFollowerOnPostgresTest extends StoredFollowerCases {

    @Override
    @SuppressWarnings("unchecked") // the class of a generic interface is raw
    CartsTable writtenByTheRelease() {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String database = PostgresCluster.shared().newSchema();
        Consumer<String> release = ReleasedVersion.V0_4_0.start(Consumer.class, FollowerProgram.class);
        release.accept(database);
        return new CartsTable(database);
    }
}
