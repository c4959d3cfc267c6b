// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The program of extensions/docs/spaces/databases.md. */
@Tag("slow")
@Timeout(600)
final class SpacesOnPostgresTest {

    @Test
    void program_countsItsRuns() throws Throwable {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String[] arguments = {PostgresCluster.shared().newSchema()};
        assertEquals(List.of("1"), Printed.by(() -> SpacesOnPostgres.main(arguments)));
        assertEquals(List.of("2"), Printed.by(() -> SpacesOnPostgres.main(arguments)));
    }
}
