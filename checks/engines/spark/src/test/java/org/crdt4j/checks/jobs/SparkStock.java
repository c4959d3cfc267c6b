// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.set.AddWinsSet;

/** Computes the stock and the regions of each article. Spark copies the empty objects, shuffles the partial ones and merges them. */
public final class SparkStock {

    private static final int PARTITIONS = 4;

    private SparkStock() {}

    public static void main(String[] arguments) throws IOException {
        try (JavaSparkContext spark = LocalSpark.start()) {
            JavaPairRDD<String, String> orders = spark.parallelize(new ArrayList<>(RecordedOrders.lines()), PARTITIONS)
                    .keyBy(RecordedOrders::article);
            JavaPairRDD<String, PnCounter> stock =
                    orders.aggregateByKey(new PnCounter(), SparkStock::count, PnCounter::merge);
            JavaPairRDD<String, Set<String>> regions = orders.aggregateByKey(
                            new AddWinsSet<String>(), SparkStock::list, AddWinsSet::merge)
                    .mapValues(set -> new HashSet<>(set.value()));
            Files.write(
                    Path.of(arguments[0]),
                    stock.join(regions).collect().stream()
                            .map(row -> RecordedOrders.result(
                                    row._1(), row._2()._1().value(), row._2()._2()))
                            .toList());
        }
    }

    static PnCounter count(PnCounter stock, String line) {
        stock.increment(RecordedOrders.units(line));
        return stock;
    }

    private static AddWinsSet<String> list(AddWinsSet<String> regions, String line) {
        regions.add(RecordedOrders.region(line));
        return regions;
    }
}
