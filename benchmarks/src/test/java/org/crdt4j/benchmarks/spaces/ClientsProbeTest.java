// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Section;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ClientsProbeTest {

    @Test
    void everyRow_getsAFigure() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        List<Measure> measures = Arrays.stream(Measure.values())
                .filter(measure -> measure.section() == Section.CLIENTS)
                .toList();
        List<String> workloads =
                measures.stream().map(Measure::workload).distinct().toList();
        var sizes = new ClientsProbe.Sizes(1_000, 10, 200, 6, Duration.ofMillis(20), new Turns(0, 1, Duration.ZERO));
        try (Postgres database = new Postgres(PostgresCluster.shared().newSchema())) {
            List<Figure> figures = new Results(ClientsProbe.measure(database, workloads, sizes)).figures();
            assertEquals(
                    measures,
                    figures.stream().map(Figure::measure).distinct().sorted().toList());
            figures.stream()
                    .filter(figure -> figure.measure() == Measure.CLIENTS_LOADS)
                    .forEach(figure -> assertEquals(6, figure.value()));
        }
    }
}
