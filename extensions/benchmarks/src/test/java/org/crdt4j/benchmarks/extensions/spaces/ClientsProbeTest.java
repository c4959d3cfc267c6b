// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import org.crdt4j.benchmarks.extensions.ExtensionsBench;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ClientsProbeTest {

    @Test
    void everyRow_getsAFigure() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        var sizes = new ClientsProbe.Sizes(1_000, 10, 6, Duration.ofMillis(20), new Turns(0, 1, Duration.ZERO));
        try (Postgres database = new Postgres(PostgresCluster.shared().newSchema())) {
            List<Figure> figures = new Results(ClientsProbe.measure(database, sizes)).figures();
            List<String> measures =
                    figures.stream().map(figure -> figure.cell().measure()).toList();
            ExtensionsBench.suite()
                    .part("clients")
                    .orElseThrow()
                    .cells()
                    .forEach(cell -> assertTrue(measures.contains(cell.measure()), cell::toString));
            figures.stream()
                    .filter(figure -> figure.cell().measure().equals("clients-loads"))
                    .forEach(figure -> assertEquals(6, figure.value()));
        }
    }
}
