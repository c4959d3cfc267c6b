// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.PerformancePage;
import org.junit.jupiter.api.Test;

/** The order in which the forks of a row run, and the result that they make together. */
class RowTest {

    private final List<String> started = new ArrayList<>();
    private final Row row = new Row(Stream.of("OURS", "PEKKO")
            .map(name -> new Step(Measure.SET_ADD, Map.of("contender", name), new Effort(3, 1, 1, 1, 1)))
            .toList());

    private static String contender(Step step) {
        return step.parameters().getOrDefault("contender", "");
    }

    /* The only iteration of a fork is the number of forks that have started so far. */
    private void fork(Forks forks) {
        started.add(contender(forks.step()));
        forks.add(JsonParser.parseString("[{forks: 1, primaryMetric: {rawData: [[%d]]}}]".formatted(started.size()))
                .getAsJsonArray());
    }

    @Test
    void forks_runInRotation_andEachStepKeepsItsOwn() throws BenchException {
        JsonObject pekko = row.measure(this::fork).get(1).joined().get(0).getAsJsonObject();

        assertEquals(List.of("OURS", "PEKKO", "OURS", "PEKKO", "OURS", "PEKKO"), started);
        assertEquals(JsonParser.parseString("{forks: 3, primaryMetric: {rawData: [[2], [4], [6]]}}"), pekko);
    }

    @Test
    void stepWhoseForkFails_hasNoFigure_andTheOtherGoesOn() throws BenchException {
        List<Forks> measured = row.measure(forks -> {
            if (started.size() == 2 && contender(forks.step()).equals("OURS")) {
                forks.add(new JsonArray());
            } else {
                fork(forks);
            }
        });

        assertEquals(List.of("OURS", "PEKKO", "PEKKO", "PEKKO"), started);
        assertEquals(
                List.of(Optional.of("JMH has no result"), Optional.empty()),
                measured.stream().map(Forks::failure).toList());
    }

    @Test
    void rowsOfATable_areMeasuredAsRows() throws IOException {
        List<Row> rows = PagePart.allRows(PerformancePage.readmeTable(), false);

        assertEquals(3, rows.size());
        for (Row measured : rows) {
            assertEquals(
                    List.of("OURS", "FLOOR", "PEKKO", "AUTOMERGE"),
                    measured.steps().stream().map(RowTest::contender).toList());
        }
    }
}
