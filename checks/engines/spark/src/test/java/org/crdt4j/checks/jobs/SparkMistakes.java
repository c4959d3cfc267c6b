// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.set.AddWinsSet;

/** Reports the outcome of the smaller mistakes of which the manual warns, and of the forms that it recommends. Spark has to use Kryo. */
public final class SparkMistakes {

    private static final int RECORDS = 1_000;

    private SparkMistakes() {}

    public static void main(String[] arguments) throws IOException {
        try (JavaSparkContext spark = LocalSpark.start()) {
            JavaRDD<Long> units = spark.parallelize(Collections.nCopies(RECORDS, 3L), 2);
            JavaRDD<Long> one = spark.parallelize(List.of(3L), 1);
            Column<PnCounter> local = Codec.standard().column(PnCounter.type(), "eu-job");
            PnCounter ofRecords = units.map(each -> count(new PnCounter(), each))
                    .aggregate(new PnCounter(), PnCounter::merge, PnCounter::merge);
            PnCounter ofTasks = units.aggregate(new PnCounter(), SparkMistakes::count, PnCounter::merge);
            Files.write(
                    Path.of(arguments[0]),
                    List.of(
                            "counter for each record: " + valueAndSizeOf(ofRecords),
                            "counter for each task: " + valueAndSizeOf(ofTasks),
                            "local column: " + outcomeOf(() -> one.map(each -> book(local, each))),
                            "static column: " + outcomeOf(() -> one.map(each -> book(SparkRows.STOCK, each))),
                            "value: "
                                    + outcomeOf(
                                            () -> one.map(each -> setOf(each).value())),
                            "copy: "
                                    + outcomeOf(() -> one.map(
                                            each -> new HashSet<>(setOf(each).value())))));
        }
    }

    private static PnCounter count(PnCounter counter, long units) {
        counter.increment(units);
        return counter;
    }

    private static long book(Column<PnCounter> column, long units) {
        return column.read(column.update(null, stock -> stock.increment(units))).value();
    }

    private static AddWinsSet<Long> setOf(long element) {
        AddWinsSet<Long> set = new AddWinsSet<>();
        set.add(element);
        return set;
    }

    private static String valueAndSizeOf(PnCounter counter) {
        boolean hasAnIdForEachRecord = Codec.standard().save(counter).length > RECORDS * Long.BYTES;
        return counter.value() + (hasAnIdForEachRecord ? ", large" : ", small");
    }

    /* The shuffle makes a task read the results, whose failure Spark then passes on as a cause. */
    private static String outcomeOf(Supplier<JavaRDD<?>> job) {
        try {
            return job.get().repartition(1).collect().toString();
        } catch (Exception failure) {
            Throwable cause = failure;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return cause.getClass().getSimpleName();
        }
    }
}
