// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import scala.Tuple2;

/**
 * Builds the set of regions for each article, where an order that takes units from the stock adds its region, and any other removes it.
 * It reports for each type of set and number of partitions whether all sets are those of a loop over the orders.
 */
public final class SparkRemovals {

    private SparkRemovals() {}

    public static void main(String[] arguments) throws IOException {
        List<String> lines = new ArrayList<>(RecordedOrders.lines());
        Map<String, Set<String>> expected = inOneLoop(lines);
        List<String> report = new ArrayList<>();
        try (JavaSparkContext spark = LocalSpark.start()) {
            for (int partitions : List.of(1, 3, 8)) {
                /* The position of an order is its time, so that no two orders have the same one. */
                JavaPairRDD<String, Tuple2<String, Long>> orders = spark.parallelize(lines, partitions)
                        .zipWithIndex()
                        .mapToPair(order -> new Tuple2<>(RecordedOrders.article(order._1()), order));
                report.add("AddWinsSet in " + partitions + ": " + verdict(expected, addWins(orders)));
                report.add("LastWriterWinsSet in " + partitions + ": " + verdict(expected, lastWriterWins(orders)));
            }
        }
        Files.write(Path.of(arguments[0]), report);
    }

    private static JavaPairRDD<String, Set<String>> addWins(JavaPairRDD<String, Tuple2<String, Long>> orders) {
        return orders.aggregateByKey(
                        new AddWinsSet<String>(),
                        (regions, order) -> {
                            if (adds(order._1())) {
                                regions.add(RecordedOrders.region(order._1()));
                            } else {
                                regions.remove(RecordedOrders.region(order._1()));
                            }
                            return regions;
                        },
                        AddWinsSet::merge)
                .mapValues(regions -> new TreeSet<>(regions.value()));
    }

    private static JavaPairRDD<String, Set<String>> lastWriterWins(JavaPairRDD<String, Tuple2<String, Long>> orders) {
        return orders.aggregateByKey(
                        new LastWriterWinsSet<String>(),
                        (regions, order) -> {
                            Instant time = Instant.ofEpochMilli(1 + order._2());
                            if (adds(order._1())) {
                                regions.add(RecordedOrders.region(order._1()), time);
                            } else {
                                regions.remove(RecordedOrders.region(order._1()), time);
                            }
                            return regions;
                        },
                        LastWriterWinsSet::merge)
                .mapValues(regions -> new TreeSet<>(regions.value()));
    }

    private static Map<String, Set<String>> inOneLoop(List<String> lines) {
        Map<String, Set<String>> all = new HashMap<>();
        for (String line : lines) {
            Set<String> regions = all.computeIfAbsent(RecordedOrders.article(line), first -> new TreeSet<>());
            if (adds(line)) {
                regions.add(RecordedOrders.region(line));
            } else {
                regions.remove(RecordedOrders.region(line));
            }
        }
        return all;
    }

    private static boolean adds(String line) {
        return RecordedOrders.units(line) < 0;
    }

    private static String verdict(Map<String, Set<String>> expected, JavaPairRDD<String, Set<String>> sets) {
        return expected.equals(new HashMap<>(sets.collectAsMap())) ? "right" : "wrong";
    }
}
