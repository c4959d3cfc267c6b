// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.launcher.JavaModuleOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparkStockTest {

    /* those that spark-submit gives every JVM */
    private final List<String> options =
            new ArrayList<>(List.of(JavaModuleOptions.defaultModuleOptions().split(" ")));

    @Test
    void defaultSerializer_givesTheTrueStock(@TempDir Path folder) throws Exception {
        assertIterableEquals(RecordedOrders.trueResults(), JobProcess.run(folder, options, SparkStock.class));
    }

    @Test
    void kryo_givesTheTrueStock(@TempDir Path folder) throws Exception {
        options.add("-Dspark.serializer=org.apache.spark.serializer.KryoSerializer");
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
}
