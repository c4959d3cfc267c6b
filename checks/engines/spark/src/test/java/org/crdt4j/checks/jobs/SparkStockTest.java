// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparkStockTest {

    private static final String KRYO = "-Dspark.serializer=org.apache.spark.serializer.KryoSerializer";

    private final List<String> options = new ArrayList<>(LocalSpark.JVM_OPTIONS);

    @Test
    void defaultSerializer_givesTheTrueStock(@TempDir Path folder) throws Exception {
        assertIterableEquals(RecordedOrders.trueResults(), JobProcess.run(folder, options, SparkStock.class));
    }

    @Test
    void kryo_givesTheTrueStock(@TempDir Path folder) throws Exception {
        options.add(KRYO);
        assertIterableEquals(RecordedOrders.trueResults(), JobProcess.run(folder, options, SparkStock.class));
    }

    @Test
    void readerThatMergesTheResultsOfTwoSitesTwice_getsTheTrueStock(@TempDir Path folder) throws Exception {
        assertIterableEquals(RecordedOrders.trueStock(), JobProcess.run(folder, options, SparkSites.class));
    }

    @Test
    void cachedCounters_areChangedByReduceButNotByAggregate(@TempDir Path folder) throws Exception {
        assertIterableEquals(
                List.of("after aggregateByKey: [1, 2, 4]", "after reduceByKey: [7, 2, 4]"),
                JobProcess.run(folder, options, SparkCache.class));
    }

    @Test
    void retriedTasksThatSendTheirResults_makeOnlyAMergingReaderWrong(@TempDir Path folder) throws Exception {
        List<Delivery> sent = JobProcess.linesOf(folder, options, SparkRetries.class).stream()
                .map(Delivery::parse)
                .toList();
        assertNotEquals(RecordedOrders.trueStock(), Delivery.mergingAll(sent));
        assertIterableEquals(RecordedOrders.trueStock(), Delivery.keepingTheLatest(sent));
    }

    @Test
    void removalInAnotherPartition_needsALastWriterWinsSetWithTheTimesOfTheEvents(@TempDir Path folder)
            throws Exception {
        assertIterableEquals(
                List.of(
                        "AddWinsSet in 1: right",
                        "AddWinsSet in 3: wrong",
                        "AddWinsSet in 8: wrong",
                        "LastWriterWinsSet in 1: right",
                        "LastWriterWinsSet in 3: right",
                        "LastWriterWinsSet in 8: right"),
                JobProcess.run(folder, options, SparkRemovals.class));
    }

    @Test
    void smallerMistakes_endAsTheManualSays_andItsRemediesWork(@TempDir Path folder) throws Exception {
        options.add(KRYO);
        assertEquals(
                List.of(
                        "counter for each record: 3000, large",
                        "counter for each task: 3000, small",
                        "local column: NotSerializableException",
                        "static column: [3]",
                        "value: UnsupportedOperationException",
                        "copy: [[3]]"),
                JobProcess.linesOf(folder, options, SparkMistakes.class));
    }
}
