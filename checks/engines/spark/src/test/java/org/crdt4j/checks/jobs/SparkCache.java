// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.crdt4j.counter.PnCounter;

/** Adds up cached counters in two ways, and reports the values that the cache has after each. */
public final class SparkCache {

    private SparkCache() {}

    public static void main(String[] arguments) throws IOException {
        try (JavaSparkContext spark = LocalSpark.start()) {
            JavaPairRDD<String, PnCounter> days = spark.parallelize(List.of(1, 2, 4), 1)
                    .keyBy(units -> "month")
                    .mapValues(SparkCache::counterOf)
                    .cache();
            days.aggregateByKey(new PnCounter(), PnCounter::merge, PnCounter::merge)
                    .count();
            String aggregated = "after aggregateByKey: " + valuesOf(days);
            days.reduceByKey(PnCounter::merge).count();
            Files.write(Path.of(arguments[0]), List.of(aggregated, "after reduceByKey: " + valuesOf(days)));
        }
    }

    private static PnCounter counterOf(int units) {
        var counter = new PnCounter();
        counter.increment(units);
        return counter;
    }

    private static List<Long> valuesOf(JavaPairRDD<String, PnCounter> counters) {
        return counters.values().map(PnCounter::value).collect();
    }
}
