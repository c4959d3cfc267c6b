// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static java.util.Comparator.comparingLong;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What readers get from a job that has failed, and has replayed half of the orders. */
class FlinkRestartTest {

    /** A line of the sink that delivers at least once, and how many records its key had had. */
    private record Counted(long count, String line) {

        static Counted parse(String text) {
            String[] countAndLine = text.split(" ", 2);
            return new Counted(Long.parseLong(countAndLine[0]), countAndLine[1]);
        }

        String article() {
            return line.split(" ", 2)[1];
        }
    }

    private static List<Counted> emitted;
    private static List<String> committed;

    @BeforeAll
    static void runJob(@TempDir Path folder) throws Exception {
        Path results = folder.resolve("results");
        emitted =
                JobProcess.linesOf(folder, List.of(), FlinkRestart.class, folder.toString(), results.toString())
                        .stream()
                        .map(Counted::parse)
                        .toList();
        committed = SinkFiles.committedLines(results);
    }

    @Test
    void readerThatMergesTheExactlyOnceSink_getsTheTrueStock() throws IOException {
        assertEquals(RecordedOrders.lines().size(), committed.size());
        assertIterableEquals(RecordedOrders.trueStock(), SinkFiles.merged(committed));
    }

    @Test
    void readerThatMergesReplayedRows_countsSomeOrdersTwice() throws IOException {
        assertNotEquals(RecordedOrders.trueStock(), SinkFiles.merged(linesOf(emitted)));
    }

    @Test
    void readerThatKeepsTheRowWithTheHighestCount_needsNeitherAnExactlyOnceSinkNorAnOrder() throws IOException {
        List<Counted> reversed = new ArrayList<>(emitted);
        Collections.reverse(reversed);
        for (List<Counted> rows : List.of(emitted, reversed)) {
            Map<String, Counted> highest = new HashMap<>();
            rows.forEach(row -> highest.merge(row.article(), row, BinaryOperator.maxBy(comparingLong(Counted::count))));
            assertIterableEquals(RecordedOrders.trueStock(), SinkFiles.merged(linesOf(highest.values())));
        }
    }

    private static List<String> linesOf(Collection<Counted> rows) {
        return rows.stream().map(Counted::line).toList();
    }
}
