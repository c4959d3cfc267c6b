// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an {@code Aggregator} gives with each encoder for its buffer. */
class SparkDatasetsTest {

    private static List<String> sent;

    @BeforeAll
    static void runJobs(@TempDir Path folder) throws Exception {
        sent = JobProcess.linesOf(folder, LocalSpark.JVM_OPTIONS, SparkDatasets.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kryo", "java", "bytes-in-bean"})
    void recommendedEncoder_givesTheTrueStock(String job) throws IOException {
        assertIterableEquals(RecordedOrders.trueStock(), stockOf(job));
    }

    @Test
    void beanEncoder_emptiesEveryCounterWithoutAFailure() throws IOException {
        List<String> zeros = RecordedOrders.lines().stream()
                .map(line -> RecordedOrders.article(line) + " 0")
                .distinct()
                .sorted()
                .toList();
        assertIterableEquals(zeros, stockOf("counter-in-bean"));
    }

    private static List<String> stockOf(String job) {
        return Delivery.keepingTheLatest(sent.stream()
                .map(Delivery::parse)
                .filter(delivery -> delivery.job().equals(job))
                .toList());
    }
}
