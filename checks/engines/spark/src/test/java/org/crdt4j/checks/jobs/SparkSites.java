// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;

/** Counts the orders of two sites in a job each, and merges their results as a reader does that gets one of them twice. */
public final class SparkSites {

    private static final String HOME = "United Kingdom";

    private SparkSites() {}

    public static void main(String[] arguments) throws IOException {
        try (JavaSparkContext spark = LocalSpark.start()) {
            JavaRDD<String> lines = spark.parallelize(new ArrayList<>(RecordedOrders.lines()), 4);
            var home = count(lines.filter(line -> RecordedOrders.region(line).equals(HOME)));
            var abroad = count(lines.filter(line -> !RecordedOrders.region(line).equals(HOME)));

            Map<String, PnCounter> totals = new HashMap<>();
            for (Map<String, byte[]> results : List.of(home, abroad, home)) {
                results.forEach((article, bytes) -> read(totals, article, bytes));
            }
            List<String> stock = new ArrayList<>();
            totals.forEach((article, total) -> stock.add(article + " " + total.value()));
            Files.write(Path.of(arguments[0]), stock);
        }
    }

    private static Map<String, byte[]> count(JavaRDD<String> lines) {
        JavaPairRDD<String, Long> unitsByArticle =
                lines.keyBy(RecordedOrders::article).mapValues(RecordedOrders::units);
        // snippet: engines-spark
        JavaPairRDD<String, PnCounter> stock = unitsByArticle.aggregateByKey(
                new PnCounter(),
                (counter, units) -> {
                    counter.increment(units);
                    return counter;
                },
                PnCounter::merge);
        Map<String, byte[]> results =
                stock.mapValues(counter -> Codec.standard().save(counter)).collectAsMap();
        // end
        return results;
    }

    private static void read(Map<String, PnCounter> totals, String article, byte[] bytes) {
        // snippet: engines-reader
        PnCounter total = totals.computeIfAbsent(article, first -> new PnCounter());
        Codec.standard().mergeInto(total, bytes);
        // end
    }
}
