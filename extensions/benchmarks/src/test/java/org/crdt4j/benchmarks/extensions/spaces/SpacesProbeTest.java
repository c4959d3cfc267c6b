// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.crdt4j.benchmarks.extensions.ExtensionsBench;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SpacesProbeTest {

    @Test
    @Tag("long")
    void everyRow_getsAFigure() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        JsonArray entries;
        try (Postgres database = new Postgres(PostgresCluster.shared().newSchema())) {
            entries = SpacesProbe.measure(database, new Turns(0, 1, Duration.ZERO), 20, 400_000);
            entries.addAll(ManySpacesProbe.measure(database, 210));
        }
        List<String> measures = new Results(entries)
                .figures().stream().map(figure -> figure.cell().measure()).toList();
        ExtensionsBench.suite()
                .part("spaces")
                .orElseThrow()
                .cells()
                .forEach(cell -> assertTrue(measures.contains(cell.measure()), cell::toString));
    }

    @Test
    void theRoundWithTheMedianRatio_counts() {
        List<Turns.Round> rounds = List.of(new Turns.Round(90, 10), new Turns.Round(20, 20), new Turns.Round(900, 300));
        List<Figure> figures = new Results(Turns.entries("spaces-load", 0, rounds)).figures();
        assertEquals(List.of(900.0, 300.0), figures.stream().map(Figure::value).toList());
    }

    @Test
    void wrongUrl_isRefusedWithoutItsPassword() {
        for (String url : List.of("", "jdbc:sqlite:s3cret", "jdbc:postgresql://ann:s3cret@localhost/shop")) {
            String message = assertThrows(IOException.class, () -> Postgres.check(Optional.of(url)))
                    .getMessage();
            assertTrue(message.startsWith("CRDT_BENCH_JDBC takes"), message);
            assertFalse(message.contains("s3cret"), message);
        }
    }
}
