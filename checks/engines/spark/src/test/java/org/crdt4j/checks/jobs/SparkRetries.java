// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.spark.HashPartitioner;
import org.apache.spark.Partitioner;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.PnCounter;
import scala.Tuple2;

/** Counts orders that are partitioned by article already. Each task sends its own results, fails after 50 of them, and is tried again. */
public final class SparkRetries {

    /* The tasks run in this process, so they send their results here. */
    private static final Queue<String> SENT = new ConcurrentLinkedQueue<>();

    private SparkRetries() {}

    /** Takes the file for the lines of each {@link Delivery}. */
    public static void main(String[] arguments) throws IOException {
        try (JavaSparkContext spark = LocalSpark.startWithRetries()) {
            Partitioner byArticle = new HashPartitioner(3);
            spark.parallelize(new ArrayList<>(RecordedOrders.lines()), 4)
                    .keyBy(RecordedOrders::article)
                    .partitionBy(byArticle)
                    .aggregateByKey(new PnCounter(), byArticle, SparkStock::count, PnCounter::merge)
                    .foreachPartition(SparkRetries::send);
            Files.write(Path.of(arguments[0]), SENT);
        }
    }

    private static void send(Iterator<Tuple2<String, PnCounter>> stock) throws IOException {
        for (int count = 0; stock.hasNext(); count++) {
            if (count == 50 && TaskContext.get().attemptNumber() == 0) {
                throw new IOException("the task fails on purpose");
            }
            Tuple2<String, PnCounter> row = stock.next();
            SENT.add(Delivery.of("eu-job", row._1(), Codec.standard().save(row._2()))
                    .line());
        }
    }
}
